//! The port `TopicBook`: its queries, and its changes as handed to the writer.

use std::sync::atomic::Ordering;

use kukuri_domain::{PeerId, TopicId, TopicName, UnixMs, topic::Visibility};
use kukuri_ports::{
    GroupChange, GroupSecretName, JoinedTopic, KnownPeer, PeerContact, RecordChanges, Records,
    RememberedNames, StoreError, StoredGroup, TopicBook,
};
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, QueryFilter as _, QueryOrder as _, QuerySelect as _,
};

use crate::{
    convert,
    database::Database,
    entities::{self, dht_node, known_peer, topic},
    groups, names, records,
    writer::Write,
};

#[async_trait::async_trait]
impl TopicBook for Database {
    fn revision(&self) -> Option<u64> {
        let revision = self.revision.as_ref()?.load(Ordering::SeqCst);
        (revision.is_multiple_of(2) && self.check_open().is_ok()).then_some(revision)
    }

    async fn join(&self, topic: JoinedTopic) -> Result<(), StoreError> {
        let is_private = topic.visibility == Visibility::Private;
        self.write(Write::Join(topic)).await?;
        if is_private {
            self.save_names().await;
        }
        Ok(())
    }

    async fn leave(&self, topic: TopicId) -> Result<bool, StoreError> {
        let left = self.write(Write::Leave(topic)).await;
        self.sets.forget(topic);
        Ok(left?.has_changed())
    }

    async fn list_joined(&self) -> Result<Vec<JoinedTopic>, StoreError> {
        let revision = self.revision();
        if let Some((stamp, joined)) = &*self.joined.lock()
            && Some(*stamp) == revision
        {
            return Ok(joined.clone());
        }
        let topics = topic::Entity::find()
            .order_by_asc(topic::Column::Name)
            .order_by_asc(topic::Column::Id);
        let reading = self.read(move |conn| {
            let topics = entities::all(conn, &topics)?.into_iter();
            topics.map(convert::joined_topic).collect()
        });
        let joined: Vec<JoinedTopic> = reading.await?;
        *self.joined.lock() = revision.map(|revision| (revision, joined.clone()));
        Ok(joined)
    }

    async fn joined_topic(&self, topic: TopicId) -> Result<Option<JoinedTopic>, StoreError> {
        let topic = topic::Entity::find_by_id(topic.0.to_vec());
        self.read(move |conn| {
            let topic = entities::all(conn, &topic)?.into_iter().next();
            topic.map(convert::joined_topic).transpose()
        })
        .await
    }

    async fn name_private(&self, topic: TopicId, name: TopicName) -> Result<(), StoreError> {
        self.write(Write::NamePrivate(topic, name)).await?;
        self.save_names().await;
        Ok(())
    }

    async fn private_names(&self) -> Result<Vec<(TopicId, TopicName)>, StoreError> {
        self.read(names::private_names).await
    }

    async fn remembered_names(&self) -> Result<RememberedNames, StoreError> {
        match self.names_file.get().cloned() {
            Some(file) => self.work(move || file.read()).await?,
            None => Ok(RememberedNames::default()),
        }
    }

    async fn record_contact(
        &self,
        topic: TopicId,
        peer: PeerId,
        contact: PeerContact,
        at: UnixMs,
    ) -> Result<(), StoreError> {
        self.write(Write::Contact {
            topic,
            peer,
            contact,
            at,
        })
        .await
        .map(drop)
    }

    async fn known_peers(&self, topic: TopicId, limit: u32) -> Result<Vec<KnownPeer>, StoreError> {
        let peers = known_peer::Entity::find()
            .filter(known_peer::Column::Topic.eq(topic.0.to_vec()))
            .order_by_desc(known_peer::Column::Score)
            .order_by_desc(known_peer::Column::LastSuccess)
            .order_by_asc(known_peer::Column::Peer)
            .limit(u64::from(limit));
        self.read(move |conn| {
            let peers = entities::all(conn, &peers)?.into_iter();
            peers.map(convert::known_peer).collect()
        })
        .await
    }

    async fn remember_dht_nodes(&self, nodes: Vec<String>) -> Result<(), StoreError> {
        self.write(Write::DhtNodes(nodes)).await.map(drop)
    }

    async fn dht_nodes(&self) -> Result<Vec<String>, StoreError> {
        let nodes = dht_node::Entity::find().order_by_asc(dht_node::Column::Place);
        self.read(move |conn| {
            let nodes = entities::all(conn, &nodes)?.into_iter();
            Ok(nodes.map(|node| node.address).collect())
        })
        .await
    }

    async fn change_group(&self, change: GroupChange) -> Result<bool, StoreError> {
        self.write_group(change).await
    }

    async fn groups(&self) -> Result<Vec<StoredGroup>, StoreError> {
        self.read_groups().await
    }

    async fn group(&self, topic: TopicId) -> Result<Option<StoredGroup>, StoreError> {
        self.read_group(topic).await
    }

    async fn secret_names(&self, topic: TopicId) -> Result<Vec<GroupSecretName>, StoreError> {
        self.read(move |conn| groups::secret_names(conn, topic))
            .await
    }

    async fn group_records(&self, topic: TopicId) -> Result<Records, StoreError> {
        self.read(move |conn| records::list(conn, Some(&topic), ""))
            .await
    }

    async fn record_bytes(&self, name: &str) -> Result<Option<Vec<u8>>, StoreError> {
        let name = name.to_owned();
        self.read(move |conn| records::read_bytes(conn, &name))
            .await
    }

    async fn list_records(&self, prefix: &str) -> Result<Records, StoreError> {
        let prefix = prefix.to_owned();
        self.read(move |conn| records::list(conn, None, &prefix))
            .await
    }

    fn record_lock(&self) -> &tokio::sync::Mutex<()> {
        &self.record_lock
    }

    async fn change_records(&self, changes: RecordChanges) -> Result<(), StoreError> {
        self.write(Write::Records(changes)).await.map(drop)
    }

    async fn erase(&self, topic: TopicId) -> Result<(), StoreError> {
        self.write(Write::Erase(topic)).await.map(drop)
    }
}

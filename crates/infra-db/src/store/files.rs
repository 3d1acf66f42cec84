//! The port `FileIndex`. Its queries are in `files`.

use std::collections::BTreeSet;

use async_trait::async_trait;
use kukuri_domain::{SignedEvent, TopicId, file::FileHash};
use kukuri_ports::{
    FileChange, FileIndex, FileKey, FileRecord, FileUse, FileUseQuery, ForgottenFile, StoreError,
};

use crate::{
    database::Database,
    files::{self, forgotten, records},
    writer::Write,
};

#[async_trait]
impl FileIndex for Database {
    async fn file_uses(&self, query: FileUseQuery) -> Result<Vec<FileUse>, StoreError> {
        let now = self.now();
        self.read(move |conn| files::uses(conn, query, now)).await
    }

    async fn photo_events(&self) -> Result<Vec<(TopicId, SignedEvent)>, StoreError> {
        let now = self.now();
        self.read(move |conn| files::photos(conn, now)).await
    }

    async fn file_records(&self, keys: Vec<FileKey>) -> Result<Vec<FileRecord>, StoreError> {
        self.read(move |conn| {
            let keys = BTreeSet::from_iter(keys).into_iter();
            keys.filter_map(|key| records::one(conn, key).transpose())
                .collect()
        })
        .await
    }

    async fn all_file_records(
        &self,
        hash: Option<FileHash>,
    ) -> Result<Vec<FileRecord>, StoreError> {
        self.read(move |conn| records::all(conn, hash)).await
    }

    async fn file_records_in(&self, topic: TopicId) -> Result<Vec<FileRecord>, StoreError> {
        self.read(move |conn| records::in_topic(conn, topic)).await
    }

    async fn unused_file_records(&self) -> Result<Vec<FileRecord>, StoreError> {
        let now = self.now();
        self.read(move |conn| records::unused(conn, now)).await
    }

    async fn change_files(&self, changes: Vec<(FileKey, FileChange)>) -> Result<(), StoreError> {
        self.write(Write::Files(changes)).await.map(drop)
    }

    async fn forgotten_files(
        &self,
        among: Option<Vec<FileHash>>,
    ) -> Result<Vec<ForgottenFile>, StoreError> {
        self.read(move |conn| forgotten::list(conn, among.as_deref()))
            .await
    }

    async fn forget_files(&self, files: Vec<ForgottenFile>) -> Result<(), StoreError> {
        self.write(Write::ForgetFiles(files)).await.map(drop)
    }

    async fn unforget_file(&self, hash: FileHash) -> Result<bool, StoreError> {
        Ok(self.write(Write::UnforgetFile(hash)).await?.has_changed())
    }
}

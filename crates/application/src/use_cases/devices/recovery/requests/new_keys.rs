//! The requests with which an admin lists and confirms members' requests for a new member key after a theft.
//!
//! A member key gives a person's devices access to a private topic, so a stolen one must be replaced. The thief can
//! send such a request too. So the member reads five *safety words* to the admin by voice, and the admin types them.
//! This file also adds to the member's own checklist how each key is being replaced, with those words.
//!
//! Must never show an admin the words of a request, not even in an error: they prove something only if the member says
//! them.

use kukuri_domain::{
    AuthorId, TopicRef,
    roster::{KeyRequest, TypedWords},
    topic::Visibility,
};
use kukuri_protocol::{membership::Command, safeguard::Safeguard};

use crate::{
    Failure,
    catalogue::problems::MemberProblem,
    engine::{Roster, key_requests, members::members},
    use_cases::{
        context::{Local, Running},
        devices::recovery::new_keys::{Case, Exposed, open_request},
        lookup::rosters::group_of,
    },
    views::{ChecklistLine, ChecklistView, Cure, KeyRequestView, Replacement},
};

impl Local {
    /// Lists the waiting requests for a new key that the user is allowed to confirm, in all private topics.
    pub(crate) async fn list_key_requests(&self) -> Result<Vec<KeyRequestView>, Failure> {
        let stored = self.stored();
        let mut views = Vec::new();
        for topic in stored.list_joined().await? {
            if topic.visibility == Visibility::Public {
                continue;
            }
            let events = key_requests::list_received(stored.store.as_ref(), topic.id, None).await?;
            // Skip the topic before reading its membership log, which is slow.
            if events.is_empty() {
                continue;
            }
            let Some(roster) = self.load_roster(topic.id).await? else {
                continue;
            };
            for person in confirmable(&roster, stored.profile.author) {
                let has_asked = events.iter().any(|event| {
                    event.author() == person && open_request(event, &roster).is_some()
                });
                if has_asked {
                    views.push(KeyRequestView {
                        topic: topic.name.clone(),
                        topic_id: topic.id,
                        person: stored.get_profile(person).await?.author,
                    });
                }
            }
        }
        Ok(views)
    }
}

impl Running {
    /// Confirms the request of `person` that has these safety words, which replaces their member key.
    pub(crate) async fn confirm_key(
        &self,
        topic: &TopicRef,
        person: AuthorId,
        words: &str,
    ) -> Result<(), Failure> {
        let topic = self.resolve_handle(topic).await?;
        let group = group_of(&topic)?;
        let roster = group.roster().await?;
        let store = self.stored.store.as_ref();
        let events = key_requests::list_received(store, topic.keys().id, Some(person)).await?;
        let open = events.iter();
        let open: Vec<KeyRequest> = open.filter_map(|it| open_request(it, &roster)).collect();
        if open.is_empty() {
            return Err(MemberProblem::NoKeyRequest.into());
        }
        let typed = TypedWords::new(words);
        for request in open {
            let cache = &self.stored.safety_words;
            // Only a simulation switches this safeguard off.
            if !Safeguard::ConfirmByWords.is_on()
                || typed.are(&cache.get(group.id(), request.claim().invite).await?)
            {
                let confirm = Command::ConfirmKey(Box::new(request));
                group.command(confirm).await?;
                self.engine.key_requests_changed();
                return Ok(());
            }
        }
        // No request has these words. Say whether that looks like a typing mistake.
        Err(Failure::from(match typed.first_unknown() {
            Some(position) => MemberProblem::UnknownSafetyWord { position },
            None if !typed.is_complete() => MemberProblem::NotFiveWords,
            None => MemberProblem::WrongSafetyWords,
        }))
    }

    /// Adds to each line of the checklist how that topic's stolen key is being replaced.
    ///
    /// A topic that was recreated keeps a line while a member has not joined the new one, even after it was left.
    pub(crate) async fn add_replacements(&self, list: &mut ChecklistView) -> Result<(), Failure> {
        if list.removed.is_empty() {
            return Ok(());
        }
        for exposed in self.recovery.exposed_topics().await? {
            let id = exposed.topic.topic.keys().id;
            if let Some(line) = list.lines.iter_mut().find(|line| line.topic_id == id) {
                line.replacement = self.find_replacement(&exposed).await?;
            }
        }
        for recreated in self.recovery.list_recreated().await? {
            let view = Some(self.build_recreated_view(&recreated).await?);
            let mut lines = list.lines.iter();
            let at = lines.position(|line| line.topic_id == recreated.old_id);
            let line = ChecklistLine {
                replacement: Some(Replacement::Remake { remade: view }),
                ..ChecklistLine::new(recreated.old_name, recreated.old_id, Cure::FoundAnew)
            };
            match at {
                // The topic's line asks the user to recreate it, so add how far that has come.
                Some(at) if offers_recreating(&list.lines[at]) => {
                    list.lines[at].replacement = line.replacement;
                }
                // Otherwise show a line for the recreated topic only while a member has yet to join the new one.
                _ if recreated.missing.is_empty() => {}
                Some(at) => list.lines[at] = line,
                None => list.lines.push(line),
            }
        }
        Ok(())
    }

    /// Describes how a stolen key is being replaced. Returns `None` if the node has not begun that yet.
    async fn find_replacement(&self, exposed: &Exposed) -> Result<Option<Replacement>, Failure> {
        Ok(match (&exposed.case, exposed.request()) {
            (Case::Recreate, _) => Some(Replacement::Remake { remade: None }),
            (Case::Return, _) => exposed.is_returning().then(|| Replacement::Returning {
                is_alone: !exposed.has_others(self.stored.profile.author),
            }),
            (Case::FetchOwnerKey, _) => Some(Replacement::FetchOwnerKey),
            (Case::Request(people), Some(request)) => {
                let group = exposed.topic.topic.keys().group;
                let invite = request.claim().invite;
                Some(Replacement::Phone {
                    people: self.stored.name_authors(people).await?,
                    words: self.stored.safety_words.get(group, invite).await?,
                })
            }
            (Case::Request(_), None) => None,
        })
    }
}

fn offers_recreating(line: &ChecklistLine) -> bool {
    line.cure == Cure::FoundAnew || line.replacement == Some(Replacement::FetchOwnerKey)
}

/// Lists the members whose new keys `me` can confirm: an admin confirms plain members, and the owner admins too.
fn confirmable(roster: &Roster, me: AuthorId) -> Vec<AuthorId> {
    let members = members(roster).members;
    let own = members.iter().find(|member| member.author.pubkey == me);
    let Some(own) = own.map(|own| own.role) else {
        return Vec::new();
    };
    let others = members.iter().filter(|member| member.author.pubkey != me);
    // Roles sort from the highest, so `own < member.role` means that the user outranks that member.
    let others = others.filter(|member| roster.has_owner_key || own < member.role);
    others.map(|member| member.author.pubkey).collect()
}

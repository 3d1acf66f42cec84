//! What a topic is called on the screen: its spelling, or the user's nickname for it.
//!
//! Must never change the name by which requests find a topic.

use kukuri_domain::{EntryKey, TopicId, TopicName, topic::Visibility};

use crate::{
    Failure,
    engine::topic_names::{SPELLING_KEY, spelling_of},
    ports::founded_name,
    use_cases::{context::Stored, preferences::Named, scope::Scope},
    views::{Standing, TopicView},
};

impl Stored {
    /// Adds the titles and the notification level to views that already say which of them are talks.
    pub(super) async fn add_titles(&self, views: &mut [TopicView]) -> Result<(), Failure> {
        let preferences = self.preferences().await?;
        let names = preferences.names().await?;
        let choices = preferences.choices().await?;
        self.load_founded_names(views).await?;
        for view in views {
            let name = view.name.to_string();
            let (original, own) = match (&view.talk, view.visibility) {
                (Some(talk), _) => (
                    talk.with.name.clone().unwrap_or(name),
                    names.get(Named::Person(talk.with.pubkey)),
                ),
                (None, Visibility::Public) => {
                    let mut typed = vec![names.get(Named::Spelling(view.id))];
                    if view.founder.is_some() {
                        let source = self.load_source(view.id, &view.name, Scope::Circle);
                        let circle = source.await?.circle;
                        typed.insert(0, circle.and_then(|it| it.page().spelling.clone()));
                    }
                    let mut typed = typed.iter().flatten();
                    let spelling = typed.find_map(|typed| spelling_of(&view.name, typed));
                    (spelling.unwrap_or(name), names.get(Named::Topic(view.id)))
                }
                (None, Visibility::Private) => {
                    let founded = self.founded_names.get(view.id);
                    let founded = founded.unwrap_or_else(|| view.name.clone());
                    let renamed = (founded != view.name).then_some(name);
                    let nickname = names.get(Named::Topic(view.id));
                    (
                        self.spell_name(view.id, &founded).await?,
                        nickname.or(renamed),
                    )
                }
            };
            let title = own.unwrap_or_else(|| original.clone());
            view.original_title = (title != original).then_some(original);
            view.title = Some(title);
            view.notify = Some(choices.level(view.id, view.visibility));
        }
        Ok(())
    }

    async fn load_founded_names(&self, views: &[TopicView]) -> Result<(), Failure> {
        let is_unknown = |view: &TopicView| {
            // A device that was never let in has no log.
            let has_log = matches!(view.standing, None | Some(Standing::In | Standing::Out));
            let is_group = view.visibility == Visibility::Private && view.talk.is_none();
            is_group && has_log && self.founded_names.get(view.id).is_none()
        };
        if !views.iter().any(is_unknown) {
            return Ok(());
        }
        for group in self.book.groups().await? {
            let id = group.group.local_id();
            if self.founded_names.get(id).is_none()
                && let Some(name) = founded_name(&group)
            {
                self.founded_names.insert(id, name);
            }
        }
        Ok(())
    }

    /// The name under which a private topic was founded, as its maker spelled it.
    async fn spell_name(&self, topic: TopicId, founded: &TopicName) -> Result<String, Failure> {
        let key = EntryKey::new(SPELLING_KEY).map_err(Failure::unexpected)?;
        let stored = self.store.entries_of(topic, vec![key]).await?.pop();
        let spelling = stored.and_then(|stored| {
            let value = stored.event.entry()?.value?;
            spelling_of(founded, &String::from_utf8_lossy(value.as_bytes()))
        });
        Ok(spelling.unwrap_or_else(|| founded.to_string()))
    }
}

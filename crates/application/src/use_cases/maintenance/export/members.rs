//! Lists the members of a private topic or a direct message, and saves their photos. A public topic has no members.

use kukuri_domain::{AuthorId, SignedEvent, TopicId, event::PhotoOf, file::MediaType};

use super::{Topic, attachments, message::Names, output::Output};
use crate::{
    Failure,
    engine::members::members,
    use_cases::context::{Local, Stored},
    views::{ExportView, FileView, Role},
};

pub(super) struct Member {
    pub(super) name: String,
    pub(super) role: Role,
    /// The path of the photo, below the topic's folder.
    pub(super) photo: Option<String>,
}

/// Returns the present members, after saving those of their photos that are on this device.
pub(super) async fn save(
    local: &Local,
    topic: &Topic,
    names: &Names,
    output: &Output,
) -> Result<Vec<Member>, Failure> {
    let stored = local.stored();
    let id = topic.view.id;
    // Only this topic's photos count. The export may be passed on, and must not reveal a photo from another topic.
    let mut photos = stored.store.photo_events().await?;
    photos.retain(|(topic, event)| *topic == id && event.photo_of() == Some(PhotoOf::Person));
    let mut members = Vec::new();
    for (author, role) in list_roles(local, topic).await? {
        let mut photo = None;
        if let Some((_, event)) = photos.iter().find(|(_, event)| event.author() == author)
            && let Some(bytes) = read_photo(stored, id, event, output).await?
        {
            let number = members.len() + 1;
            let path = format!("members/{number:02}.{}", MediaType::sniff(&bytes).ending);
            output.append(&path, bytes).await?;
            photo = Some(path);
        }
        let name = names.person(&stored.get_author(author).await?).name;
        members.push(Member { name, role, photo });
    }
    Ok(members)
}

async fn list_roles(local: &Local, topic: &Topic) -> Result<Vec<(AuthorId, Role)>, Failure> {
    // A direct message shows no roles. Its membership log lacks the other person until they have joined, so take the
    // two people from the view. In the notes to self, both are the user.
    if let Some(talk) = &topic.view.talk {
        let people = [local.stored().profile.author, talk.with.pubkey];
        let mut roles = Vec::from(people.map(|person| (person, Role::Member)));
        roles.dedup();
        return Ok(roles);
    }
    let roster = local.load_roster(topic.view.id).await?;
    let members = roster.iter().flat_map(|roster| members(roster).members);
    Ok(members.map(|it| (it.author.pubkey, it.role)).collect())
}

/// Encodes a photo anew. Returns `None` if it was removed, is not on this device, or does not decode.
async fn read_photo(
    stored: &Stored,
    topic: TopicId,
    event: &SignedEvent,
    output: &Output,
) -> Result<Option<Vec<u8>>, Failure> {
    let Some(mut file) = FileView::all_of(event).pop() else {
        return Ok(None);
    };
    stored
        .add_availability(None, topic, vec![&mut file])
        .await?;
    let library = stored.library()?;
    // The export's counts cover the files of messages and values, and no photos.
    let mut uncounted = ExportView::default();
    let Some(media) = attachments::check(library, &file, output, &mut uncounted).await? else {
        return Ok(None);
    };
    let picture = attachments::make_preview(library, file.id, media).await?;
    Ok(picture.map(|it| it.bytes.to_vec()))
}

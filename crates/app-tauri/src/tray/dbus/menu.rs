//! The menu at the icon: `com.canonical.dbusmenu`.
//!
//! Owns its lines. They are few and all at the top, so there is no tree.

use std::{
    collections::HashMap,
    sync::{
        Arc,
        atomic::{AtomicU32, Ordering},
    },
};

use zbus::{
    Connection, fdo, interface,
    object_server::SignalEmitter,
    zvariant::{OwnedValue, StructureBuilder, Value},
};

use super::{Action, MENU_PATH, Shared};

/// The menu, whose children are the lines.
const ROOT: i32 = 0;

/// The lines from the top; a line without an action parts the others.
const LINES: [(i32, Option<Action>); 4] = [
    (1, Some(Action::Open)),
    (2, Some(Action::Inbox)),
    (3, None),
    (4, Some(Action::Quit)),
];

type Properties = HashMap<&'static str, Value<'static>>;

/// An id, its properties and its children.
type Layout = (i32, Properties, Vec<Value<'static>>);

/// What was done with a line: its id, the name of the event, its data, and when.
type Event = (i32, String, OwnedValue, u32);

pub(super) struct Menu {
    shared: Arc<Shared>,
    /// Grows with each change.
    revision: AtomicU32,
}

impl Menu {
    pub(super) fn new(shared: Arc<Shared>) -> Self {
        Self {
            shared,
            revision: AtomicU32::new(1),
        }
    }

    /// Says that lines are others now.
    pub(super) async fn changed(connection: &Connection) -> zbus::Result<()> {
        let menu = connection
            .object_server()
            .interface::<_, Self>(MENU_PATH)
            .await?;
        let revision = menu.get().await.revision.fetch_add(1, Ordering::Relaxed) + 1;
        Self::layout_updated(menu.signal_emitter(), revision, ROOT).await
    }

    fn properties(&self, id: i32) -> Option<Properties> {
        if id == ROOT {
            return Some(HashMap::from([("children-display", "submenu".into())]));
        }
        let (_, action) = LINES.iter().find(|(line, _)| *line == id)?;
        let property = match action {
            Some(action) => ("label", self.shared.said().label(*action).into()),
            None => ("type", "separator".into()),
        };
        Some(HashMap::from([property]))
    }

    fn pressed(&self, id: i32, event: &str) -> bool {
        let line = LINES.iter().find(|(line, _)| *line == id);
        if let Some((_, Some(action))) = line.filter(|_| event == "clicked") {
            self.shared.action(*action);
        }
        line.is_some() || id == ROOT
    }
}

#[interface(name = "com.canonical.dbusmenu")]
impl Menu {
    #[zbus(property)]
    fn version(&self) -> u32 {
        3
    }

    #[zbus(property)]
    fn text_direction(&self) -> &'static str {
        "ltr"
    }

    #[zbus(property)]
    fn status(&self) -> &'static str {
        "normal"
    }

    #[zbus(property)]
    fn icon_theme_path(&self) -> Vec<String> {
        Vec::new()
    }

    /// All properties are few enough to be told together, whichever are asked for.
    fn get_layout(
        &self,
        parent: i32,
        depth: i32,
        _names: Vec<String>,
    ) -> fdo::Result<(u32, Layout)> {
        let properties = self.properties(parent).ok_or_else(|| no_line(parent))?;
        let lines = LINES.iter().filter(|_| parent == ROOT && depth != 0);
        let lines = lines.filter_map(|(id, _)| {
            let line = StructureBuilder::new()
                .add_field(*id)
                .add_field(self.properties(*id)?)
                .add_field(Vec::<Value<'_>>::new());
            Some(Value::from(line.build().ok()?))
        });
        let layout = (parent, properties, lines.collect());
        Ok((self.revision.load(Ordering::Relaxed), layout))
    }

    fn get_group_properties(&self, ids: Vec<i32>, _names: Vec<String>) -> Vec<(i32, Properties)> {
        let asked = match ids.is_empty() {
            true => LINES.iter().map(|(id, _)| *id).collect(),
            false => ids,
        };
        let asked = asked.into_iter();
        asked
            .filter_map(|id| Some((id, self.properties(id)?)))
            .collect()
    }

    fn get_property(&self, id: i32, name: &str) -> fdo::Result<Value<'static>> {
        let mut properties = self.properties(id).ok_or_else(|| no_line(id))?;
        let property = properties.remove(name);
        property.ok_or_else(|| fdo::Error::InvalidArgs(format!("no property {name}")))
    }

    fn event(&self, id: i32, event: &str, _data: Value<'_>, _at: u32) -> fdo::Result<()> {
        match self.pressed(id, event) {
            true => Ok(()),
            false => Err(no_line(id)),
        }
    }

    /// Returns the ids that are none.
    fn event_group(&self, events: Vec<Event>) -> Vec<i32> {
        let unknown = events
            .into_iter()
            .filter(|(id, event, ..)| !self.pressed(*id, event));
        unknown.map(|(id, ..)| id).collect()
    }

    /// Whether the menu has to be read again first: it says itself when it changes.
    fn about_to_show(&self, _id: i32) -> bool {
        false
    }

    fn about_to_show_group(&self, _ids: Vec<i32>) -> (Vec<i32>, Vec<i32>) {
        (Vec::new(), Vec::new())
    }

    #[zbus(signal)]
    async fn layout_updated(
        emitter: &SignalEmitter<'_>,
        revision: u32,
        parent: i32,
    ) -> zbus::Result<()>;
}

fn no_line(id: i32) -> fdo::Error {
    fdo::Error::InvalidArgs(format!("no line {id}"))
}

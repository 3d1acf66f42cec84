//! Records which posts quote whom.

use kukuri_domain::{EventOrder, TopicId, event::Quote};
use rusqlite::{Connection, params};

use crate::{convert::position_of, sql};

const RECORD: &str = "
    INSERT OR IGNORE INTO quotes (topic, quoted, created_at, ms, id, target)
    VALUES (?1, ?2, ?3, ?4, ?5, ?6)";

/// Records a post if it quotes another one and names its author.
pub(crate) fn record(
    conn: &Connection,
    topic: TopicId,
    order: EventOrder,
    quote: Option<Quote<'_>>,
) -> rusqlite::Result<()> {
    if let Some(quote) = quote
        && let Some(author) = quote.author
    {
        let (created_at, ms, id) = position_of(order);
        let values = params![topic.0, author.0, created_at, ms, id, quote.id.0];
        sql::execute(conn, RECORD, values)?;
    }
    Ok(())
}

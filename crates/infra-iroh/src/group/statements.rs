//! Lists of ids and statements on a group stream, each in as many frames as it takes.
//!
//! Owns the frames and the limits on how much one side gives. Must never verify a statement: they go
//! on as they came.

use kukuri_domain::{
    EventId, SignedEvent,
    limits::{
        EVENT_BYTES_MAX, GROUP_FRAME_BYTES_MAX, GROUP_GIVEN_BYTES_MAX, GROUP_IDS_MAX,
        GROUP_NAMED_IDS_MAX,
    },
    wire::GroupFrame,
};

use super::{read, write};
use crate::exchange::{Exchange, ExchangeError};

/// Bytes of statements in one frame. More would fit, but a slow connection has to get a frame
/// through in [`crate::exchange::STALL_TIMEOUT`].
const GIVEN_AT_ONCE_BYTES: usize = 128 * 1024;

const TOO_MUCH: ExchangeError = ExchangeError::Broken("it gave more than allowed");
const OUT_OF_TURN: ExchangeError = ExchangeError::Broken("it sent a frame out of turn");

/// Names events.
pub(super) async fn name(stream: &mut Exchange, ids: &[EventId]) -> Result<(), ExchangeError> {
    let mut rest = ids;
    loop {
        let (now, later) = rest.split_at(rest.len().min(GROUP_IDS_MAX));
        rest = later;
        let ids = now.to_vec();
        let more = !rest.is_empty();
        write(stream, &GroupFrame::Ids { ids, more }).await?;
        if !more {
            return Ok(());
        }
    }
}

/// The events that the peer names.
pub(super) async fn named(stream: &mut Exchange) -> Result<Vec<EventId>, ExchangeError> {
    let mut all = Vec::new();
    loop {
        let GroupFrame::Ids { ids, more } = read(stream, GROUP_FRAME_BYTES_MAX).await? else {
            return Err(OUT_OF_TURN);
        };
        if all.len() + ids.len() > GROUP_NAMED_IDS_MAX || (more && ids.is_empty()) {
            return Err(TOO_MUCH);
        }
        all.extend(ids);
        if !more {
            return Ok(all);
        }
    }
}

/// Gives statements, as many as one exchange may have; says whether these were all.
pub(super) async fn give<'a>(
    stream: &mut Exchange,
    statements: impl Iterator<Item = &'a SignedEvent>,
) -> Result<bool, ExchangeError> {
    let (frames, is_all) = frames(statements);
    let last = frames.len() - 1;
    for (n, statements) in frames.into_iter().enumerate() {
        let statements = statements.into_iter().map(SignedEvent::to_wire).collect();
        let more = n < last;
        write(stream, &GroupFrame::Give { statements, more }).await?;
    }
    Ok(is_all)
}

/// What goes into each frame, at least one; and whether everything fits into one exchange.
fn frames<'a>(
    statements: impl Iterator<Item = &'a SignedEvent>,
) -> (Vec<Vec<&'a SignedEvent>>, bool) {
    let mut frames = Vec::new();
    let mut frame = Vec::new();
    let mut bytes = 0;
    let mut frame_bytes = 0;
    let mut is_all = true;
    for statement in statements {
        let length = statement.encoded_len();
        bytes += length;
        if bytes > GROUP_GIVEN_BYTES_MAX {
            is_all = false;
            break;
        }
        if frame_bytes + length > GIVEN_AT_ONCE_BYTES && !frame.is_empty() {
            frames.push(std::mem::take(&mut frame));
            frame_bytes = 0;
        }
        frame_bytes += length;
        frame.push(statement);
    }
    frames.push(frame);
    (frames, is_all)
}

/// Takes the statements that the peer gives, each by `take`, which refuses what was not asked for.
/// Says whether these can have been all that the peer had to give.
pub(super) async fn given(
    stream: &mut Exchange,
    mut take: impl FnMut(SignedEvent) -> Result<(), ExchangeError> + Send,
) -> Result<bool, ExchangeError> {
    let mut bytes = 0;
    loop {
        let GroupFrame::Give { statements, more } = read(stream, GROUP_FRAME_BYTES_MAX).await?
        else {
            return Err(OUT_OF_TURN);
        };
        if more && statements.is_empty() {
            return Err(TOO_MUCH);
        }
        for statement in statements {
            let statement = statement.into_signed();
            let statement =
                statement.map_err(|_| ExchangeError::Broken("it gave something else"))?;
            bytes += statement.encoded_len();
            if bytes > GROUP_GIVEN_BYTES_MAX {
                return Err(TOO_MUCH);
            }
            take(statement)?;
        }
        if !more {
            // The next one may have been too long for what was left.
            return Ok(bytes + EVENT_BYTES_MAX <= GROUP_GIVEN_BYTES_MAX);
        }
    }
}

#[cfg(test)]
mod tests {
    use kukuri_domain::{AuthorId, wire::WireEvent};

    use super::*;

    fn statement(content_bytes: usize) -> SignedEvent {
        let wire = WireEvent {
            id: EventId([1; 32]),
            author: AuthorId([2; 32]),
            created_at: 0,
            kind: 1,
            tags: vec![],
            content: "x".repeat(content_bytes),
            sig_r: [0; 32],
            sig_s: [0; 32],
        };
        wire.into_signed().expect("within the limits")
    }

    /// How many statements are in each frame, and whether these are all.
    fn counts(statements: &[SignedEvent]) -> (Vec<usize>, bool) {
        let (frames, is_all) = frames(statements.iter());
        (frames.iter().map(Vec::len).collect(), is_all)
    }

    #[test]
    fn statements_fill_frames_up_to_what_one_exchange_may_have() {
        assert_eq!(counts(&[]), (vec![0], true));
        // A statement of 1 KiB.
        let short = statement(1_024 - statement(0).encoded_len());
        assert_eq!(counts(&vec![short.clone(); 128]), (vec![128], true));
        assert_eq!(counts(&vec![short.clone(); 129]), (vec![128, 1], true));
        let (frames, is_all) = counts(&vec![short.clone(); 8 * 1_024]);
        assert!(is_all && frames == [128; 64]);
        let (frames, is_all) = counts(&vec![short.clone(); 8 * 1_024 + 1]);
        assert!(!is_all && frames == [128; 64]);
        let long = statement(EVENT_BYTES_MAX - statement(0).encoded_len());
        let mixed = [short.clone(), long.clone(), long, short];
        assert_eq!(counts(&mixed), (vec![1, 1, 1, 1], true));
    }
}

//! What `explain` says about the sources.

use std::collections::BTreeSet;

use kukuri_domain::peer::SourceKind;
use kukuri_ports::{Announced, Reason};

use super::{Discovery, SourceFailure, searches::Search};
use crate::discovery::{AttemptResult, AttemptView, SourceReasons, SourceState, SourceView};

impl Discovery {
    /// The attempts of this topic, oldest first.
    pub fn attempts(&self) -> Vec<AttemptView> {
        // The log keeps no translations: most attempts are never shown.
        let worded = |view: &AttemptView| AttemptView {
            words: view.reason.as_ref().map(Reason::words),
            ..view.clone()
        };
        self.log.views().map(worded).collect()
    }

    /// Where each source stands. The ticket is left out where there is none. `lan_strangers` is how
    /// many nodes of kukuri the LAN shows that are not in this topic.
    pub fn sources(&self, lan_strangers: usize) -> Vec<SourceView> {
        SourceKind::ALL
            .into_iter()
            .filter(|source| *source != SourceKind::Ticket || self.settings.is_enabled(*source))
            .map(|source| self.source_view(source, lan_strangers))
            .collect()
    }

    fn source_view(&self, source: SourceKind, lan_strangers: usize) -> SourceView {
        let Some(search) = self.searches.get(source) else {
            let (state, reason) = match source {
                SourceKind::Manual | SourceKind::Bootstrap => {
                    (SourceState::NotConfigured, Reason::NoneConfigured)
                }
                _ => (SourceState::Off, Reason::SwitchedOff),
            };
            let result = vec![reason];
            return SourceView::new(source, false, SourceReasons { state, result });
        };
        let reasons = SourceReasons {
            state: self.source_state(source, search),
            result: self.source_result(source, search, lan_strangers),
        };
        SourceView::new(source, true, reasons)
    }

    fn source_state(&self, source: SourceKind, search: &Search) -> SourceState {
        let found = self.first(source, |a| {
            a.peer.is_some() && a.result == AttemptResult::Found
        });
        if let Some(after_ms) = found {
            return SourceState::FoundAt { after_ms };
        }
        match (source, search.running) {
            (SourceKind::Mdns, true) => SourceState::Listening,
            (SourceKind::Bootstrap, false) if !search.tried => {
                if self.is_alone() {
                    SourceState::Waits
                } else {
                    SourceState::NotNeeded
                }
            }
            (_, true) => match self.last_start(source) {
                Some(after_ms) => SourceState::AskingSince { after_ms },
                None => SourceState::Asking,
            },
            (_, false) => match self.last_start(source) {
                Some(after_ms) => SourceState::TriedAt { after_ms },
                None => SourceState::NotTried,
            },
        }
    }

    fn source_result(
        &self,
        source: SourceKind,
        search: &Search,
        lan_strangers: usize,
    ) -> Vec<Reason> {
        let mut reasons = Vec::new();
        let reached: BTreeSet<_> = self
            .log
            .views()
            .filter(|a| a.source == source && a.result == AttemptResult::Found)
            .filter_map(|a| a.peer)
            .collect();
        if !reached.is_empty() {
            let peers = reached.into_iter().collect();
            reasons.push(Reason::Reached { peers });
        }
        match search.last_error.clone() {
            Some(SourceFailure::TimedOut) => reasons.push(Reason::TimedOut),
            Some(SourceFailure::Unreachable(why)) => {
                let why = Box::new(why);
                reasons.push(Reason::Unreachable { why });
            }
            Some(SourceFailure::Failed(why)) => {
                let why = Box::new(why);
                reasons.push(Reason::Failed { why });
            }
            None => {}
        }
        if source == SourceKind::Dht {
            if let Some(after_ms) = self.published_after_ms {
                reasons.push(Reason::PublishedAt { after_ms });
            }
            reasons.extend(self.shown.and_then(not_shown));
            if let Some(after_ms) = self.own_record_read_after_ms {
                reasons.push(Reason::ReadBackAt { after_ms });
            }
        }
        if reasons.is_empty() {
            reasons.extend(match self.last_reason(source) {
                Some(reason) => Some(reason),
                // The tags of members change every hour: clocks that are hours apart hide them.
                None if source == SourceKind::Mdns && lan_strangers > 0 && self.is_alone() => {
                    Some(Reason::StrangersOnLan)
                }
                None if source == SourceKind::Mdns => Some(Reason::NobodyOnLan),
                None => None,
            });
        }
        reasons
    }

    fn first(&self, source: SourceKind, is_it: impl Fn(&AttemptView) -> bool) -> Option<u64> {
        let first = self.log.views().find(|a| a.source == source && is_it(a))?;
        Some(first.started_after_ms + first.took_ms.unwrap_or(0))
    }

    fn last_start(&self, source: SourceKind) -> Option<u64> {
        let last = self
            .log
            .views()
            .rev()
            .find(|a| a.source == source && a.peer.is_none())?;
        Some(last.started_after_ms)
    }

    /// Why the last attempt that has ended did.
    fn last_reason(&self, source: SourceKind) -> Option<Reason> {
        let mut reasons = self.log.views().rev().filter(|a| a.source == source);
        reasons.find_map(|a| a.reason.clone())
    }
}

/// Which of the two places in the DHT does not show a record that was published.
pub(super) fn not_shown(shown: Announced) -> Option<Reason> {
    match shown {
        Announced::InDirectory => Some(Reason::SlotShowsAnother),
        Announced::InMinuteSlot => Some(Reason::NotInDirectory),
        _ => None,
    }
}

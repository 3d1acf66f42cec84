//! Runs the long operations of a profile: a backup, a pairing or an export.
//!
//! A request starts one and returns at once. Events report its progress, and further requests cancel it or fetch its
//! result. This module owns their tasks. It must never abort one, because a cancelled operation first has to undo what
//! it began.

mod progress;
mod requests;

use std::{
    collections::VecDeque,
    pin::pin,
    sync::{Arc, Mutex, OnceLock},
    time::Duration,
};

use tokio::{task::JoinSet, time::sleep};
use tracing::{Instrument as _, error_span};

use crate::{
    catalogue::{failure::Failure, problems::OperationProblem},
    engine::{Engine, lock},
    views::{NodeEvent, OperationKind, OperationResult, OperationView, TopicEvent},
};

pub use progress::Progress;

/// The number of operations beyond which the oldest finished ones are forgotten, with their results.
const FINISHED_KEPT: usize = 16;

/// The shortest time between two events about one operation's progress.
const REPORT_EVERY: Duration = Duration::from_millis(200);

/// The table of the running operations, and of those that finished last.
pub(crate) struct Operations {
    /// Broadcasts the progress events. `None` without a running node; the caller then polls for the progress.
    engine: Option<Engine>,
    table: Mutex<Table>,
}

#[derive(Default)]
struct Table {
    last_id: u32,
    operations: VecDeque<Arc<Operation>>,
    tasks: JoinSet<()>,
}

struct Operation {
    id: u32,
    kind: OperationKind,
    progress: Progress,
    result: OnceLock<Result<OperationResult, Failure>>,
}

impl Operations {
    pub(crate) fn new(engine: Option<Engine>) -> Self {
        let table = Mutex::default();
        Self { engine, table }
    }

    /// Starts an operation.
    ///
    /// A new pairing cancels a running one, a second backup is refused, and exports can run side by side.
    pub(crate) fn start<F>(
        &self,
        kind: OperationKind,
        work: impl FnOnce(Progress) -> F,
    ) -> Result<OperationView, Failure>
    where
        F: Future<Output = Result<OperationResult, Failure>> + Send + 'static,
    {
        let mut table = lock(&self.table);
        let running = table.operations.iter().filter(|other| !other.is_finished());
        for other in running.filter(|other| other.kind == kind) {
            match kind {
                OperationKind::Backup => return Err(OperationProblem::BackupRuns.into()),
                OperationKind::Pairing => other.progress.cancel(),
                OperationKind::Export => {}
            }
        }
        table.prune();
        table.last_id += 1;
        let operation = Arc::new(Operation {
            id: table.last_id,
            kind,
            progress: Progress::default(),
            result: OnceLock::new(),
        });
        let view = operation.view();
        let work = work(operation.progress.clone());
        table.operations.push_back(operation.clone());
        let span = error_span!(parent: None, "operation", id = operation.id, ?kind);
        let running = operation.run(work, self.engine.clone());
        table.tasks.spawn(running.instrument(span));
        Ok(view)
    }

    pub(crate) fn list(&self) -> Vec<OperationView> {
        let table = lock(&self.table);
        table.operations.iter().map(|one| one.view()).collect()
    }

    /// The result of an operation, or its failure; `None` while it runs.
    pub(crate) fn result(&self, id: u32) -> Result<Option<OperationResult>, Failure> {
        self.find(id)?.result.get().cloned().transpose()
    }

    pub(crate) fn allow(&self, id: u32) -> Result<(), Failure> {
        self.find(id)?.progress.allow();
        Ok(())
    }

    pub(crate) fn cancel(&self, id: u32) -> Result<(), Failure> {
        self.find(id)?.progress.cancel();
        Ok(())
    }

    /// Cancels all operations, and waits until they have finished.
    pub(crate) async fn shutdown(&self) {
        let mut tasks = {
            let mut table = lock(&self.table);
            for operation in &table.operations {
                operation.progress.cancel();
            }
            std::mem::take(&mut table.tasks)
        };
        while tasks.join_next().await.is_some() {}
    }

    fn find(&self, id: u32) -> Result<Arc<Operation>, Failure> {
        let table = lock(&self.table);
        let found = table.operations.iter().find(|one| one.id == id).cloned();
        found.ok_or_else(|| OperationProblem::NoOperation { id }.into())
    }
}

impl Table {
    /// Forgets the oldest finished operations.
    fn prune(&mut self) {
        while self.tasks.try_join_next().is_some() {}
        let mut excess = self.operations.len().saturating_sub(FINISHED_KEPT);
        self.operations.retain(|operation| {
            let is_dropped = excess > 0 && operation.is_finished();
            excess -= usize::from(is_dropped);
            !is_dropped
        });
    }
}

impl Operation {
    /// Runs `work` to its end, broadcasts its progress meanwhile, and stores its result.
    async fn run(
        self: Arc<Self>,
        work: impl Future<Output = Result<OperationResult, Failure>>,
        engine: Option<Engine>,
    ) {
        let notify = || {
            let operation = self.view();
            let event = TopicEvent::Operation { operation };
            if let Some(engine) = &engine {
                engine.broadcast(NodeEvent::without_topic(event));
            }
        };
        let mut changes = self.progress.watch();
        let mut work = pin!(work);
        let reporting = async {
            while changes.changed().await.is_ok() {
                notify();
                sleep(REPORT_EVERY).await;
            }
        };
        let result = tokio::select! {
            result = &mut work => result,
            () = reporting => work.await,
        };
        self.result.get_or_init(|| result);
        notify();
    }

    fn is_finished(&self) -> bool {
        self.result.get().is_some()
    }

    fn view(&self) -> OperationView {
        OperationView {
            id: self.id,
            kind: self.kind,
            progress: self.progress.get(),
            is_finished: self.is_finished(),
        }
    }
}

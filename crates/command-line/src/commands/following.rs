//! What `read --follow` and `kv watch` share: they outlast their node, and hand each post or change to an [`Outlet`].
//!
//! Must never record a position before what lies there is handled, and never keep the profile from `kukuri up`.

mod cursor_file;
mod program;
mod recreation;

use std::{cell::Cell, convert::Infallible, future::pending, rc::Rc, time::Duration};

use kukuri_application::views::NamedTopic;
use kukuri_domain::TopicId;
use kukuri_node::{Client, Code, Failure, client::cursors::Position};
use kukuri_terminal::{
    console::{Console, aside},
    language::{self, say},
    screen::{self, LogScreen},
    stopping::StopGuard,
    text::with_sign,
};
use kukuri_wiring::{Access, Need};
use serde_json::Value;
use tokio::time::{sleep, timeout};

use self::{cursor_file::CursorFile, program::Program};
use crate::{
    access,
    args::{FollowArgs, ProfileArgs},
    commands::join_topics,
};

pub(super) use recreation::Recreation;

/// How long a program may go on after Ctrl-C or a signal. The node needs the rest of the time to stop.
const PROGRAM_GRACE: Duration = Duration::from_secs(2);

/// How long a node that ends with its follower may take to deliver what the program has posted, and to finish the work
/// of other commands: after a failure, and when the user waits for the end.
const HAND_OVER_WITHIN: Duration = Duration::from_secs(10);
const HAND_OVER_BRIEFLY: Duration = Duration::from_secs(1);

/// The pause before a failed program runs again. It doubles with each try, up to the second.
const RETRY_PAUSE: Duration = Duration::from_secs(1);
const RETRY_PAUSE_MAX: Duration = Duration::from_secs(30);

/// Why a follower does not go on as it is.
pub(super) enum Halt {
    /// The name that it was given has passed to another topic, as after a move to a recreated one.
    Moved,
    /// Its program was held, and the user has chosen to stay in the old topic.
    Stayed,
    Failed(Failure),
}

impl From<Failure> for Halt {
    fn from(failure: Failure) -> Self {
        Self::Failed(failure)
    }
}

/// Runs `follow` with one node after the other, until it fails for another reason than a lost node. It is cancelled
/// when `kukuri up` asks for the profile, and runs again after a [`Halt`], so it keeps its state outside.
pub(super) async fn run<P: Position>(
    args: &ProfileArgs,
    options: &FollowArgs,
    mut follow: impl AsyncFnMut(&Client, &mut Outlet<P>) -> Result<Infallible, Halt>,
) -> Result<(), Failure> {
    let console = Console::of_process(args.json);
    let mut outlet = Outlet::open(args, options, console)?;
    let guard = StopGuard::watch()?;
    let mut may_start_node = true;
    loop {
        let opened = tokio::select! {
            opened = open(args, may_start_node) => opened,
            failure = until_ended(console, &guard) => Err(failure),
        };
        let access = match opened {
            Ok(access) => access,
            Err(failure) => {
                // A passphrase may have been asked for.
                screen::restore();
                outlet.close().await?;
                return Err(failure);
            }
        };
        let following = async {
            join_topics(&access).await?;
            loop {
                let Err(halt) = follow(access.client(), &mut outlet).await;
                console.remark(&match halt {
                    Halt::Moved => say!(
                        "another topic has this name now; going on there",
                        "この名前は別のトピックに引き継がれました。そちらで続けます"
                    ),
                    Halt::Stayed => say!(
                        "you stay in the old topic; going on with what was held back",
                        "元のトピックに留まるため、保留していたものから続けます"
                    ),
                    Halt::Failed(failure) => return Err(failure),
                });
            }
        };
        let ended: Option<Result<(), Failure>> = tokio::select! {
            biased;
            failure = until_ended(console, &guard) => Some(Err(failure)),
            () = asked_to_hand_over(&access) => None,
            ended = Box::pin(following) => (!access.is_lost()).then_some(ended),
        };
        if let Some(ended) = ended {
            let finished = outlet.close().await;
            if let Some(node) = access.own_node() {
                let finishing = async {
                    if outlet.runs_program() {
                        access.client().hand_over(HAND_OVER_WITHIN).await;
                    }
                    // Another command may be at work in this node, such as the one that has left the topic.
                    if ended
                        .as_ref()
                        .is_err_and(|it| !matches!(it.code, Code::Interrupted | Code::OutputGone))
                    {
                        node.until_unused().await;
                    }
                };
                tokio::select! {
                    _ = timeout(HAND_OVER_WITHIN, Box::pin(finishing)) => {}
                    () = async { guard.asked().await; sleep(HAND_OVER_BRIEFLY).await } => {}
                }
            }
            return ended.and(finished).and(access.close().await);
        }
        // Nobody else would replace the node of another follower.
        may_start_node = access.is_beside_follower();
        if access.own_node().is_some() {
            console.remark(&say!(
                "kukuri up takes over the node",
                "kukuri up がノードを引き継ぎます"
            ));
        } else if !may_start_node {
            console.remark(&say!(
                "the node has stopped; waiting until it runs again",
                "ノードが止まりました。再び動くまで待ちます"
            ));
        }
        if let Err(failure) = access.close().await {
            // The profile is free all the same.
            aside(&failure.message);
        }
    }
}

/// The failure of a follower whose topic is gone.
pub(super) fn topic_left(topic: &NamedTopic) -> Failure {
    let topic = with_sign(topic);
    let message = kukuri_domain::words!(
        "kukuri has stopped watching {topic}, because you left it",
        "{topic} から退出したので、監視を終えました"
    );
    Failure::new(Code::Unexpected, message)
}

async fn open(args: &ProfileArgs, may_start_node: bool) -> Result<Access, Failure> {
    if may_start_node {
        access::open(args, Need::Follower, &LogScreen::default()).await
    } else {
        Access::wait_for_node(&access::place_of(args)?).await
    }
}

/// Waits until the user asks for the end, or nobody reads the output.
async fn until_ended(console: Console, guard: &StopGuard) -> Failure {
    tokio::select! {
        () = guard.asked() => Failure::interrupted(),
        () = console.reader_gone() => Failure::output_gone(),
    }
}

async fn asked_to_hand_over(access: &Access) {
    match access.own_node() {
        Some(node) => node.asked_to_hand_over().await,
        None => pending().await,
    }
}

/// Where a follower puts what it finds, and where it records how far it has come.
pub(super) struct Outlet<P> {
    pub(super) console: Console,
    program: Option<Program>,
    /// How often a failed program runs again before its line is skipped. `None` if a failure ends the follower.
    retries: Option<u32>,
    cursor: Option<CursorFile<P>>,
    /// The position to record if the running program succeeds.
    pending: Option<P>,
    /// The recreated topic of which the user was warned.
    warned_of: Rc<Cell<Option<TopicId>>>,
}

impl<P: Position> Outlet<P> {
    /// One that only prints.
    pub(super) fn printing(console: Console) -> Self {
        Self {
            console,
            program: None,
            retries: None,
            cursor: None,
            pending: None,
            warned_of: Rc::default(),
        }
    }

    fn open(args: &ProfileArgs, options: &FollowArgs, console: Console) -> Result<Self, Failure> {
        let program = options.exec.as_deref();
        Ok(Self {
            program: program.map(|path| Program::find(path, args)).transpose()?,
            cursor: options
                .cursor
                .as_deref()
                .map(CursorFile::lock)
                .transpose()?,
            retries: options.retries,
            ..Self::printing(console)
        })
    }

    pub(super) fn runs_program(&self) -> bool {
        self.program.is_some()
    }

    /// Whether a post or a change goes to [`hand`](Self::hand), and not to a person.
    pub(super) fn takes_json(&self) -> bool {
        self.runs_program() || self.console.is_json
    }

    /// Whether other events are printed as JSON too.
    pub(super) fn prints_json(&self) -> bool {
        !self.runs_program() && self.console.is_json
    }

    /// The positions of earlier runs, oldest first. `None` at the first start, and without a cursor.
    pub(super) fn load(&self, topic: Option<&NamedTopic>) -> Result<Option<Vec<P>>, Failure> {
        self.cursor
            .as_ref()
            .map_or(Ok(None), |it| it.load(topic, self.console))
    }

    /// Replaces all recorded positions. It must precede the first [`record`](Self::record).
    pub(super) fn save(
        &mut self,
        topic: Option<&NamedTopic>,
        positions: impl Iterator<Item = P>,
    ) -> Result<(), Failure> {
        match &mut self.cursor {
            Some(cursor) => cursor.save(topic, positions),
            None => Ok(()),
        }
    }

    /// Whether it is time to [`save`](Self::save) again, so that the file does not grow for ever.
    pub(super) fn is_due_for_saving(&self) -> bool {
        self.cursor.as_ref().is_some_and(CursorFile::is_long)
    }

    pub(super) fn record(&mut self, position: &P) -> Result<(), Failure> {
        match &mut self.cursor {
            Some(cursor) => cursor.append(position),
            None => Ok(()),
        }
    }

    /// Prints a line or runs the program with it, and then records the position. If this is cancelled, the program
    /// runs on until [`finish_earlier`](Self::finish_earlier).
    pub(super) async fn hand(
        &mut self,
        line: &Value,
        mut position: Option<P>,
    ) -> Result<(), Failure> {
        let Some(program) = &mut self.program else {
            self.console.json(line)?;
            return position.map_or(Ok(()), |position| self.record(&position));
        };
        let mut pause = RETRY_PAUSE;
        for tries in 0.. {
            program.start(line)?;
            self.pending = position;
            let finished = program.finish().await;
            position = self.pending.take();
            let (Err(failure), Some(retries)) = (&finished, self.retries) else {
                finished?;
                break;
            };
            program.stop().await;
            if tries == retries {
                self.console.warn(&say!(
                    "{why}; kukuri skips it",
                    "{why}。これは飛ばして先へ進みます",
                    why = language::chosen(failure.heading())
                ));
                break;
            }
            sleep(pause).await;
            pause = RETRY_PAUSE_MAX.min(pause * 2);
        }
        self.record_durably(position.as_ref())
    }

    /// Waits for a program that has outlasted the node, and returns its position if it succeeds. It may have failed
    /// for lack of the node, so a failure only means that it gets its line again.
    pub(super) async fn finish_earlier(&mut self) -> Result<Option<P>, Failure> {
        let Some(program) = &mut self.program else {
            return Ok(None);
        };
        let has_succeeded = program.finish().await.is_ok();
        let position = self.pending.take().filter(|_| has_succeeded);
        if !has_succeeded {
            program.stop().await;
        }
        self.record_durably(position.as_ref())?;
        Ok(position)
    }

    /// What a program has done may outlast a power cut, so its position must too.
    fn record_durably(&mut self, position: Option<&P>) -> Result<(), Failure> {
        match self.cursor.as_mut().zip(position) {
            Some((cursor, position)) => cursor.append(position).and_then(|()| cursor.sync()),
            None => Ok(()),
        }
    }

    /// Gives a running program a moment to finish, and then stops it.
    async fn close(&mut self) -> Result<(), Failure> {
        let finished = timeout(PROGRAM_GRACE, self.finish_earlier()).await;
        if let Some(program) = &mut self.program {
            program.stop().await;
        }
        finished.map_or(Ok(()), |recorded| recorded.map(drop))
    }
}

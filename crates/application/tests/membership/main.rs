//! A private topic as its members act in it: many of them on one virtual clock.

mod coming;
mod crashes;
mod crowd;
mod ended;
mod floods;
mod halves;
mod leaving;
mod limits;
mod removing;
mod restoring;
mod returning;
mod rotating;
mod world;

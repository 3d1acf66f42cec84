//! Private topics: the rules against their reference model, any order of arrival, and the form of
//! statements.

#[cfg(unix)]
mod cost;
mod departures;
mod flood;
mod form;
mod histories;
mod order;
mod quotas;
mod stories;
mod topic;

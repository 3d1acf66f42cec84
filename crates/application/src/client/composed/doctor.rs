//! Connects `doctor` with the client, in both directions.
//!
//! The requests `doctor` and `doctor.cause` run the checks in the node's own process. The checks in turn question a
//! node through the trait `NodeReports`, which the client implements here.

use std::sync::Arc;

use async_trait::async_trait;
use kukuri_domain::{TopicRef, UnixMs};

use crate::{
    Failure,
    catalogue::{
        causes::{Cause, Conclusion},
        problems::OperationProblem,
    },
    client::Client,
    use_cases::{
        context::Local,
        maintenance::doctor::{Doctor, NodeReports},
    },
    views::{
        ChecksView, ExplainView, OwnDevicesView, PeerView, PushObservation, StatusView,
        WebObservation,
    },
};

impl Local {
    pub(crate) async fn run_checks(&self) -> Result<ChecksView, Failure> {
        let (doctor, client) = self.doctor()?;
        Ok(doctor.run_quietly(Some(client)).await)
    }

    pub(crate) async fn find_root_cause(
        &self,
        shown: Option<Cause>,
    ) -> Result<Conclusion, Failure> {
        let (doctor, client) = self.doctor()?;
        Ok(doctor.root_cause(client, shown).await)
    }

    fn doctor(&self) -> Result<(&Doctor, Arc<Client>), Failure> {
        let doctor = self.node()?.services.doctor.as_ref();
        Ok((
            doctor.ok_or(OperationProblem::ThrowAwayProfile)?,
            Arc::new(self.client()),
        ))
    }
}

#[async_trait]
impl NodeReports for Client {
    fn has_node(&self) -> bool {
        self.has_node()
    }

    fn version(&self) -> &str {
        &self.profile().version
    }

    fn now(&self) -> UnixMs {
        self.now()
    }

    async fn status(&self) -> Result<StatusView, Failure> {
        self.status().await
    }

    async fn explain(&self, topic: TopicRef) -> Result<ExplainView, Failure> {
        self.explain(topic).await
    }

    async fn all_peers(&self) -> Result<Vec<PeerView>, Failure> {
        self.all_peers().await
    }

    async fn own_devices(&self) -> Result<OwnDevicesView, Failure> {
        self.own_devices().await
    }

    async fn check_push(&self) -> Result<PushObservation, Failure> {
        self.check_push().await
    }

    async fn check_web(&self) -> Result<Option<WebObservation>, Failure> {
        self.check_web().await
    }
}

//! The checks of `doctor`, run by the node itself.

use super::{Client, Local};
use crate::{
    Failure,
    catalogue::problems::OperationProblem,
    causes::{Cause, Conclusion},
    doctor::Doctor,
    views::ChecksView,
};

impl Local {
    pub(super) async fn run_checks(&self) -> Result<ChecksView, Failure> {
        let (doctor, client) = self.doctor()?;
        Ok(doctor.run_quietly(Some(client)).await)
    }

    pub(super) async fn root_cause(&self, shown: Option<Cause>) -> Result<Conclusion, Failure> {
        let (doctor, client) = self.doctor()?;
        Ok(doctor.root_cause(&client, shown).await)
    }

    fn doctor(&self) -> Result<(&Doctor, Client), Failure> {
        let doctor = self.node()?.services.doctor.as_ref();
        Ok((
            doctor.ok_or(OperationProblem::ThrowAwayProfile)?,
            self.client(),
        ))
    }
}

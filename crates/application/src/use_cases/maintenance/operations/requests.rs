//! The requests with which front ends list long operations, such as a backup, fetch their results, and answer
//! or cancel them.

use crate::{
    Failure,
    use_cases::context::Local,
    views::{OperationResult, OperationView},
};

impl Local {
    pub(crate) async fn list_operations(&self) -> Result<Vec<OperationView>, Failure> {
        Ok(self.stored().operations.list())
    }

    pub(crate) async fn get_operation_result(
        &self,
        id: u32,
    ) -> Result<Option<OperationResult>, Failure> {
        self.stored().operations.result(id)
    }

    pub(crate) async fn allow_operation(&self, id: u32) -> Result<(), Failure> {
        self.stored().operations.allow(id)
    }

    pub(crate) async fn cancel_operation(&self, id: u32) -> Result<(), Failure> {
        self.stored().operations.cancel(id)
    }
}

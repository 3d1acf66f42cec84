//! From a method and its parameters to a request.

use std::fmt::Display;

use serde::{
    Deserializer as _,
    de::{
        self, DeserializeOwned, DeserializeSeed, EnumAccess, VariantAccess, Visitor,
        value::{EnumAccessDeserializer, StrDeserializer},
    },
};
use serde_json::Value;

use super::message::RpcError;
use crate::{Failure, client::Request};

/// Parses the request that a method and its parameters make.
///
/// # Errors
/// [`Code::Request`](crate::Code::Request) if there is no such method, or the parameters do not fit.
pub fn request(method: &str, params: Value) -> Result<Request, Failure> {
    parse_request(method, params).map_err(RpcError::into_failure)
}

/// The variant of an enum that a method and its parameters make.
pub(super) fn parse_request<R: DeserializeOwned>(
    method: &str,
    params: Value,
) -> Result<R, RpcError> {
    R::deserialize(EnumAccessDeserializer::new(RawRequest { method, params }))
}

/// A method with its parameters, as serde reads an enum: the method names the variant, the
/// parameters are its fields.
struct RawRequest<'a> {
    method: &'a str,
    params: Value,
}

impl<'de> EnumAccess<'de> for RawRequest<'_> {
    type Error = RpcError;
    type Variant = Self;

    fn variant_seed<V: DeserializeSeed<'de>>(self, name: V) -> Result<(V::Value, Self), RpcError> {
        let variant = name.deserialize(StrDeserializer::<RpcError>::new(self.method))?;
        Ok((variant, self))
    }
}

impl<'de> VariantAccess<'de> for RawRequest<'_> {
    type Error = RpcError;

    /// A method without parameters takes whatever comes.
    fn unit_variant(self) -> Result<(), RpcError> {
        Ok(())
    }

    fn newtype_variant_seed<T: DeserializeSeed<'de>>(self, all: T) -> Result<T::Value, RpcError> {
        all.deserialize(self.params).map_err(de::Error::custom)
    }

    fn tuple_variant<V: Visitor<'de>>(self, _: usize, fields: V) -> Result<V::Value, RpcError> {
        self.params
            .deserialize_any(fields)
            .map_err(de::Error::custom)
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        names: &'static [&'static str],
        fields: V,
    ) -> Result<V::Value, RpcError> {
        // An object has them by name, an array by position.
        self.tuple_variant(names.len(), fields)
    }
}

/// What serde says about a [`RawRequest`].
impl de::Error for RpcError {
    fn custom<T: Display>(why: T) -> Self {
        RpcError::Params(why.to_string())
    }

    fn unknown_variant(method: &str, _: &'static [&'static str]) -> Self {
        RpcError::Method(method.to_owned())
    }
}

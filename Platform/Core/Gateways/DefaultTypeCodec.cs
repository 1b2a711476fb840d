using System.Buffers;
using Orleans.Serialization.Buffers;
using Orleans.Serialization.Codecs;
using Orleans.Serialization.WireProtocol;

namespace Grains.Core;

/// <summary>
/// For a field that earlier releases declare as <typeparamref name="TDefault"/>. Orleans leaves a value's type off the wire
/// where it is the declared one, so a value without a type is that one. Other implementations travel with their type.
/// </summary>
public abstract class DefaultTypeCodec<TInterface, TDefault> : IFieldCodec<TInterface>
    where TInterface : class
    where TDefault : class, TInterface
{
    public void WriteField<TBufferWriter>(
        ref Writer<TBufferWriter> writer,
        uint fieldIdDelta,
        Type? expectedType,
        TInterface? value
    )
        where TBufferWriter : IBufferWriter<byte> =>
        writer
            .Session.CodecProvider.GetCodec(value?.GetType() ?? typeof(TDefault))
            .WriteField(ref writer, fieldIdDelta, typeof(TDefault), value);

    public TInterface ReadValue<TInput>(ref Reader<TInput> reader, Field field) =>
        field.IsReference
            ? ReferenceCodec.ReadReference<TInterface, TInput>(ref reader, field)!
            : (TInterface)
                reader
                    .Session.CodecProvider.GetCodec(field.FieldType ?? typeof(TDefault))
                    .ReadValue(ref reader, field)!;
}

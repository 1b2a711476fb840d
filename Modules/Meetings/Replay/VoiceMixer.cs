using Concentus;
using Concentus.Enums;
using Concentus.Structs;

namespace Modules.Meetings;

/// <summary>
/// Makes one packet of what is said in the same 20 ms. One voice passes as it is; only where people speak at once is
/// anything decoded.
/// </summary>
internal sealed class VoiceMixer : IDisposable
{
    private const int Rate = 16_000;
    private const int Samples = Rate / 50;
    private const int BitsPerSecond = 24_000;

    private static readonly byte[] Silence = [0xF8, 0xFF, 0xFE];

    private readonly Dictionary<string, IOpusDecoder> _decoders = [];
    private IOpusEncoder? _encoder;

    // What members send is read only by managed code.
    static VoiceMixer() => OpusCodecFactory.AttemptToUseNativeLibrary = false;

    public ReadOnlyMemory<byte> Mix(List<(string Speaker, ReadOnlyMemory<byte> Opus)> voices)
    {
        voices.RemoveAll(static voice => !IsOnePacket(voice.Opus.Span));
        if (voices.Count < 2)
        {
            return voices.Count == 0 ? Silence : voices[0].Opus;
        }

        var sum = new short[Samples];
        foreach (var (speaker, opus) in voices)
        {
            Add(speaker, opus.Span, sum);
        }

        _encoder ??= NewEncoder();
        var mixed = new byte[byte.MaxValue];
        return mixed.AsMemory(0, _encoder.Encode(sum, Samples, mixed, mixed.Length));
    }

    public void Dispose()
    {
        _encoder?.Dispose();
        foreach (var decoder in _decoders.Values)
        {
            decoder.Dispose();
        }
    }

    private static IOpusEncoder NewEncoder()
    {
        var encoder = OpusCodecFactory.CreateEncoder(Rate, 1, OpusApplication.OPUS_APPLICATION_VOIP);
        (encoder.Bitrate, encoder.Complexity) = (BitsPerSecond, 1);
        return encoder;
    }

    // The hub has not looked into them before, and a file's clock counts 20 ms for each.
    private static bool IsOnePacket(ReadOnlySpan<byte> opus)
    {
        try
        {
            OpusPacketInfo.ParseOpusPacket(opus);
            return OpusPacketInfo.GetNumSamples(opus, Rate) == Samples;
        }
        catch (Exception fault) when (IsDamage(fault))
        {
            return false;
        }
    }

    private static bool IsDamage(Exception fault) =>
        fault is OpusException or ArgumentException or IndexOutOfRangeException or ArithmeticException;

    private void Add(string speaker, ReadOnlySpan<byte> opus, short[] sum)
    {
        if (!_decoders.TryGetValue(speaker, out var decoder))
        {
            _decoders[speaker] = decoder = OpusCodecFactory.CreateDecoder(Rate, 1);
        }

        Span<short> voice = stackalloc short[Samples];
        try
        {
            decoder.Decode(opus, voice, Samples);
        }
        catch (Exception fault) when (IsDamage(fault))
        {
            decoder.ResetState();
            return;
        }

        for (var i = 0; i < Samples; i++)
        {
            sum[i] = short.CreateSaturating(sum[i] + voice[i]);
        }
    }
}

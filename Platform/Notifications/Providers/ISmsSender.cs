using System.Text.Json;

namespace Platform.Notifications;

/// <summary>The values of an SMS. Its words are a template that the provider has approved.</summary>
/// <param name="Name"><c>time</c> or <c>code</c>.</param>
/// <param name="Link">For a gateway only: cloud providers refuse a link as a value, and carriers block it.</param>
public sealed record SmsText(string Name, string Value, Uri? Link = null)
{
    internal bool IsCode => Name == "code";

    /// <summary>Without the seconds, because 腾讯云 allows some accounts only six characters in a value.</summary>
    internal string ShortValue => IsCode ? Value : Value[..Value.LastIndexOf(':')];

    /// <param name="time">Such as 19:32:07.</param>
    public static SmsText Summons(string time, Uri link) => new("time", time, link);

    public static SmsText Code(string code) => new("code", code);

    internal string Template(SmsOptions options) => IsCode ? options.Code : options.Summons;
}

/// <summary>One provider's way of taking an SMS. Each method throws <see cref="SmsRefusedException"/> for a refusal.</summary>
internal interface ISmsSender
{
    /// <summary>Answers the id under which <see cref="Receipt"/> finds the SMS; null where Hub reads no receipts.</summary>
    Task<string?> Send(string id, string phone, SmsText text);

    /// <summary>What the carrier says of an SMS; null while it has not said anything.</summary>
    Task<SmsResult?> Receipt(string id, string phone, DateTimeOffset sentAt) => Task.FromResult<SmsResult?>(null);

    /// <summary>Asks about the key, the 签名 and the templates, and sends nothing.</summary>
    Task<ProbeResult> Examine();

    static ISmsSender For(SmsOptions options, TimeProvider clock) =>
        options.Provider switch
        {
            SmsProvider.Aliyun => new AliyunSms(options, clock),
            SmsProvider.Tencent => new TencentSms(options, clock),
            _ => new GatewaySms(options, clock),
        };

    /// <summary>A call that got no usable answer.</summary>
    static bool IsUnanswered(Exception fault) =>
        fault is HttpRequestException or OperationCanceledException or JsonException or InvalidOperationException;
}

/// <param name="known">Null for a code that Hub does not know, which may be about this one number.</param>
internal sealed class SmsRefusedException(string code, string requestId, ProviderError? known) : Exception
{
    public bool IsKnown => known is not null;

    public ProviderError Error =>
        known is null ? ProviderError.Unknown(code, requestId) : new(known.Kind, code, known.Zh, known.En, requestId);
}

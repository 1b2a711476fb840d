using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Grains.Organisation;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using StandardWebhooks;
using Storage;

namespace Grains.Notifications;

/// <summary>The gateway that sends the hub's SMS. Without it there are none.</summary>
[Section("Sms", Applies.AtOnce)]
public sealed class SmsOptions : IChannelSettings
{
    private const string Prefix = "whsec_";
    private const int SecretBytes = 24;

    /// <summary>Where it takes <c>{"id","phone","template","values"}</c>, signed by Standard Webhooks. https, or this machine.</summary>
    public Uri? Gateway { get; set; }

    /// <summary>Signs the calls: at least 24 bytes in Base64, with or without <c>whsec_</c>.</summary>
    [Applies(Applies.OnServer)]
    public string Secret { get; set; } = "";

    /// <summary>The approved text for a summons, with the values <c>time</c> and <c>link</c>.</summary>
    public string Summons { get; set; } = "summons";

    /// <summary>The approved text for a code, with the value <c>code</c>.</summary>
    public string Code { get; set; } = "code";

    /// <summary>So many go out on one day, unless the organisation has decided otherwise.</summary>
    public int Daily { get; set; } = 1_000;

    internal bool IsSafe =>
        Gateway
            is null
                or { IsAbsoluteUri: true, Scheme: "https" }
                or { IsAbsoluteUri: true, IsLoopback: true, Scheme: "http" };

    IEnumerable<string> IChannelSettings.Faults(string name)
    {
        foreach (
            var missing in SettingFaults.Missing(
                name,
                (nameof(Gateway), Gateway is not null),
                (nameof(Secret), Secret.Length > 0)
            )
        )
        {
            yield return missing;
        }

        if (!IsSafe)
        {
            yield return $"{name}:{nameof(Gateway)} has to begin with https://";
        }

        if (Secret.Length > 0 && !IsKey(Secret))
        {
            yield return $"{name}:{nameof(Secret)} has to be at least {SecretBytes} bytes in Base64";
        }

        if (Daily < 0)
        {
            yield return $"{name}:{nameof(Daily)} cannot be negative";
        }
    }

    private static bool IsKey(string secret)
    {
        var text = secret.StartsWith(Prefix, StringComparison.Ordinal) ? secret[Prefix.Length..] : secret;
        return Convert.TryFromBase64String(text, new byte[text.Length], out var length) && length >= SecretBytes;
    }
}

/// <summary>SMS, each sent at most once: what has no clear answer is not repeated.</summary>
public sealed partial class Sms(
    IOptions<SmsOptions> options,
    HubDatabase database,
    MessagePolicies policies,
    RestoreHold hold,
    HubCalendar calendar,
    TimeProvider clock,
    ILogger<Sms> log
) : IFeature
{
    private const int WarnPercent = 80;
    private static readonly HttpClient Http = ProviderCalls.Create(statusOnly: true);

    private DateOnly _warned;

    public bool IsOn => options.Value is { Gateway: not null, IsSafe: true, Secret.Length: > 0 };

    public SmsOptions Settings => options.Value;

    /// <summary>
    /// A mobile number as the gateway takes it, however it was typed: with +86, spaces or full-width digits. Null: it
    /// is none.
    /// </summary>
    internal static string? Read(string? typed)
    {
        var digits = string.Concat(
            (typed ?? "").Where(char.IsDigit).Select(static digit => (char)('0' + (int)char.GetNumericValue(digit)))
        );
        digits = digits is ['8', '6', .. { Length: 11 } own] ? own : digits;
        return digits is ['1', _, _, _, _, _, _, _, _, _, _] ? digits : null;
    }

    /// <summary>How many more may go out today. Every attempt counts, since each may cost.</summary>
    public async Task<int> Left()
    {
        var day = calendar.DateOf(clock.Now());
        var today = calendar.At(day, TimeOnly.MinValue);
        var used = await database.First<int>(
            $"""
            select (select count(*) from (select distinct member, at from reach where at >= {today}
                and channel = {Way.Sms} and outcome in ('Sent', 'Unknown')) sent)
                + (select count(*) from address_code where at >= {today} and channel = {Way.Sms})
            """
        );
        var daily = (await policies.Now()).Sms ?? Settings.Daily;
        if (IsNearlySpent(used, daily) && _warned != day)
        {
            _warned = day;
            LogBudget(used, daily);
        }

        return Math.Max(0, daily - used);
    }

    internal static bool IsNearlySpent(long used, long daily) => used * 100 >= daily * WarnPercent;

    /// <summary>Null: it never left the hub.</summary>
    public async Task<Outcome?> Send(string id, string phone, string template, object values)
    {
        if (await hold.IsOn())
        {
            return null;
        }

        var body = JsonSerializer.Serialize(
            new
            {
                id,
                phone,
                template,
                values,
            }
        );
        var now = clock.Now();
        using var call = new HttpRequestMessage(HttpMethod.Post, Settings.Gateway)
        {
            Content = new StringContent(body, Encoding.UTF8, new MediaTypeHeaderValue("application/json")),
            Headers =
            {
                { "webhook-id", id },
                { "webhook-timestamp", $"{now.ToUnixTimeSeconds()}" },
                { "webhook-signature", new StandardWebhook(Settings.Secret).Sign(id, now, body) },
            },
        };
        try
        {
            using var answer = await Http.SendAsync(call);
            if (!answer.IsSuccessStatusCode)
            {
                LogRefused((int)answer.StatusCode);
            }

            return answer.IsSuccessStatusCode ? Outcome.Sent
                : (int)answer.StatusCode < 500 ? Outcome.Refused
                : Outcome.Unknown;
        }
        catch (Exception fault) when (fault is HttpRequestException or OperationCanceledException)
        {
            LogAway(fault.GetType().Name);
            return ProviderCalls.IsUnsent(fault) ? null : Outcome.Unknown;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Used} of the {Daily} SMS for today are used")]
    private partial void LogBudget(int used, int daily);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The SMS gateway refuses a message with {Status}")]
    private partial void LogRefused(int status);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The SMS gateway does not answer, and nothing is sent twice: {Fault}"
    )]
    private partial void LogAway(string fault);
}

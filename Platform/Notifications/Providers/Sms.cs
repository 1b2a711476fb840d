using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Platform.Organisation;

namespace Platform.Notifications;

/// <summary>What became of an SMS.</summary>
/// <param name="Outcome">Null: it was not sent, and may be later.</param>
public sealed record SmsResult(Outcome? Outcome, ProviderError? Error = null);

/// <summary>SMS, each sent at most once: what has no clear answer is not repeated.</summary>
public sealed partial class Sms(
    IOptions<SmsOptions> options,
    HubDatabase database,
    MessagePolicies policies,
    RestoreHold hold,
    ProviderErrors errors,
    HubCalendar calendar,
    TimeProvider clock,
    ILogger<Sms> log
) : IFeature
{
    private const int WarnPercent = 80;
    private static readonly ProviderUse Use = new("Sms", "短信", "SMS");
    private static readonly TimeSpan AfterRefusal = TimeSpan.FromMinutes(1);

    private DateOnly _warned;
    private Pause? _pause;

    public bool IsOn => options.Value.IsOn;

    public SmsOptions Settings => options.Value;

    /// <summary>
    /// A mobile number as providers take it, however it was typed: with +86, spaces or full-width digits. Null: it
    /// is none.
    /// </summary>
    public static string? Read(string? typed)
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
                and channel = {DeliveryChannel.Sms} and outcome in ('Sent', 'Unknown')) sent)
                + (select count(*) from address_code where at >= {today} and channel = {DeliveryChannel.Sms})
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

    /// <summary>For one of many. After a refusal of the whole account, the others wait for a minute.</summary>
    public Task<SmsResult> SendUnlessPaused(string id, string phone, SmsText text) =>
        _pause is { } pause && clock.Now() < pause.Until
            ? Task.FromResult(new SmsResult(null, pause.Error))
            : Send(id, phone, text);

    /// <param name="awaitsReceipt">For a trial: a provider also takes what the carrier then drops.</param>
    public async Task<SmsResult> Send(string id, string phone, SmsText text, bool awaitsReceipt = false)
    {
        if (await hold.IsOn())
        {
            return new SmsResult(null);
        }

        var sender = ISmsSender.For(Settings, clock);
        string? receipt;
        try
        {
            receipt = await sender.Send(id, phone, text);
        }
        catch (SmsRefusedException refused)
        {
            await errors.Note(Use, refused.Error);
            return new SmsResult(OutcomeOf(refused, text), refused.Error);
        }
        catch (Exception fault) when (ISmsSender.IsUnanswered(fault))
        {
            var error = ProviderError.Unanswered(fault);
            await errors.Note(Use, error);
            return new SmsResult(ProviderCalls.IsUnsent(fault) ? null : Outcome.Unknown, error);
        }

        await errors.Works(Use);
        return awaitsReceipt && receipt is not null
            ? await SmsReceipts.Await(sender, receipt, phone, clock)
            : new SmsResult(Outcome.Sent);
    }

    private Outcome? OutcomeOf(SmsRefusedException refused, SmsText text)
    {
        var error = refused.Error;
        if (error.Kind == ProviderErrorKind.Outage)
        {
            return Outcome.Unknown;
        }

        // A gateway is promised that what it refuses does not come again.
        if (error.Kind == ProviderErrorKind.Individual || Settings.Provider == SmsProvider.Gateway)
        {
            return Outcome.Refused;
        }

        // A fault in the template for codes must not hold up a summons.
        if (refused.IsKnown && error.Kind == ProviderErrorKind.Lasting && !text.IsCode)
        {
            _pause = new Pause(clock.Now() + AfterRefusal, error);
        }

        return null;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Used} of the {Daily} SMS for today are used")]
    private partial void LogBudget(int used, int daily);

    private sealed record Pause(DateTimeOffset Until, ProviderError Error);
}

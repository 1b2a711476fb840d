using System.Text.Json;
using System.Text.Json.Serialization;

namespace Modules.Supervision;

/// <summary>Changes the policy from a later month on.</summary>
/// <param name="Version">The last version that the officer has seen.</param>
/// <param name="Duties">The whole list. A duty that is new has an empty id.</param>
internal sealed record SetDutyPolicy(
    string? RequestId,
    int Version,
    DateOnly Since,
    [Text(500)] string? Source,
    int ShortestMinutes,
    int SignDays,
    int DuesPercent,
    int LineMonths,
    int CaseMonths,
    DutyRule[]? Duties
);

/// <summary>Keeps every version of the list of duties.</summary>
internal sealed class DutyPolicies(
    CommandRunner commands,
    HubDatabase database,
    PartSwitches parts,
    HubCalendar calendar
) : IFeature
{
    private const int MaxDuties = 30;
    private static readonly JsonSerializerOptions Json = new() { Converters = { new JsonStringEnumConverter() } };

    public async Task<DutyVersions> Versions(CancellationToken cancellation = default) =>
        new([
            DutyPolicy.Default,
            .. (await database.Query<string>($"select body from duty_policy order by version", cancellation)).Select(
                static body => JsonSerializer.Deserialize<DutyPolicy>(body, Json)!
            ),
        ])
        {
            Parts = await parts.Read(cancellation),
        };

    public Task<Refusal?> Set(Actor actor, SetDutyPolicy request) =>
        commands.Run(actor.Member, request.RequestId, $"duty-policy {request.Version}", async now =>
        {
            var (versions, today) = (await Versions(), calendar.DateOf(now));
            var next = new DutyPolicy(
                request.Version + 1,
                request.Since,
                PlainText.Clean(request.Source),
                request.ShortestMinutes,
                request.SignDays,
                request.DuesPercent,
                request.LineMonths,
                request.CaseMonths,
                [
                    .. (request.Duties ?? [])
                        .OfType<DutyRule>()
                        .Select((it, place) => Clean(it, $"added-{request.Version + 1}-{place}")),
                ]
            );
            return Rights.AuthorizePolicy(actor) is { } refusal ? refusal
                : request.Version != versions.All[^1].Version ? DutyRefusals.PolicyVersion
                : Texts.Required(() => request.Source) is null ? DutyRefusals.PolicySource
                : request.Since.Day != 1 || request.Since <= today || request.Since > today.AddYears(2)
                    ? DutyRefusals.PolicyStart
                : next
                    is not {
                        ShortestMinutes: >= 5 and <= 240,
                        SignDays: >= 1 and <= 30,
                        DuesPercent: >= 1 and <= 100,
                        LineMonths: >= 1,
                        CaseMonths: <= 24
                    }
                || next.CaseMonths < next.LineMonths
                    ? DutyRefusals.PolicyFigures
                : !IsList(next.Duties)
                || request.Duties!.Any(it =>
                    it is { Id.Length: > 0 } && !versions.All.Any(old => old.Duties.Any(known => known.Id == it.Id))
                )
                    ? DutyRefusals.PolicyList
                : new Changes()
                    .Audit(DutyActions.Policy, "duty-policy", $"version {next.Version}")
                    .Must(
                        $"insert into duty_policy (version, body) values ({next.Version}, {JsonSerializer.Serialize(next, Json)})"
                    );
        });

    private static DutyRule Clean(DutyRule rule, string newId)
    {
        var (zh, en) = (PlainText.Clean(rule.Zh), PlainText.Clean(rule.En));
        return rule with
        {
            Id = string.IsNullOrEmpty(rule.Id) ? newId : rule.Id,
            Zh = zh,
            En = en.Length > 0 ? en : zh,
        };
    }

    // Dues are billed by the month, and a term has its own end.
    private static bool IsList(DutyRule[] duties) =>
        duties.Length is > 0 and <= MaxDuties
        && duties.DistinctBy(static it => it.Id).Count() == duties.Length
        && duties.DistinctBy(static it => it.Zh).Count() == duties.Length
        && duties.All(static it =>
            Texts.Required(() => it.Zh) is { } zh
            && PlainText.CodePoints(zh) >= 2
            && Texts.Optional(() => it.En) is not null
            && Enum.IsDefined(it.Cycle)
            && it
                is not ({ Id: DutyIds.Dues, Cycle: not Cycle.Month } or { Id: DutyIds.Election, Cycle: not Cycle.Year })
        );
}

/// <summary>The audit's names for what is done here. They are stored: never rename one.</summary>
internal static class DutyActions
{
    public const string Deny = "duty.deny-talk";
    public const string Look = "duty.look";
    public const string Policy = "duty.policy";
    public const string Reason = "duty.reason";
    public const string Review = "duty.review";
    public const string Talk = "duty.talk";
    public const string TalkNote = "duty.talk-note";
    public const string WithdrawReason = "duty.withdraw-reason";
    public const string WithdrawReview = "duty.withdraw-review";
    public const string WithdrawTalk = "duty.withdraw-talk";
}

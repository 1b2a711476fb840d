namespace Platform.Core;

/// <summary>What the asker can do where nobody in Hub can decide. Words of the protocol.</summary>
public enum Recourse
{
    /// <summary>The level above is outside Hub. It decides on paper, and the root's officers record that.</summary>
    Outside,

    /// <summary>It takes another officer, who has to be appointed first.</summary>
    Appoint,

    /// <summary>The committee above, or the hotline, has to be asked directly.</summary>
    Hotline,

    /// <summary>IT has to give out a sign-in code on the server.</summary>
    Operator,
}

/// <summary>Who decides a flow: the nearest holders of these posts, other than the asker.</summary>
/// <param name="Line">Their line in 待办. Null where they work in a room or a page of their own.</param>
public sealed record FlowRule(WorkItemKind? Line, Role[] Posts)
{
    /// <summary>The search begins above the organisation. The root stands in for the level above it.</summary>
    public bool IsForLevelAbove { get; init; }

    public Recourse IfNobody { get; init; } = Recourse.Outside;
}

/// <summary>Who decides each <see cref="Flow"/>, and the rule for requests that nobody in Hub can decide.</summary>
public static class Flows
{
    private static readonly Role[] Leaders = [Role.Secretary, Role.Deputy];
    private static readonly Role[] Keepers = [.. Leaders, Role.Organisation];
    private static readonly Role[] Publishers = [.. Leaders, Role.Publicity, Role.Publicist];
    private static readonly Role[] Organisers = [.. Keepers, Role.Publicity, Role.Operations];

    public static FlowRule Rule(this Flow flow) =>
        flow switch
        {
            Flow.Review => Above(WorkItemKind.Review, Keepers),
            Flow.Admission => Above(WorkItemKind.Admission, Keepers),
            Flow.Correction => new(WorkItemKind.Correction, Keepers),
            Flow.StandingCorrection => Above(WorkItemKind.Correction, Keepers),
            Flow.RosterChange => Above(WorkItemKind.Roster, Keepers),
            Flow.Backfill => Above(WorkItemKind.Backfill, Keepers),
            Flow.Exclusion => Above(WorkItemKind.Exclusion, Keepers),
            Flow.Transfer => new(WorkItemKind.Transfer, Keepers),
            Flow.Card => new(WorkItemKind.Card, Keepers),
            Flow.Declaration => new(WorkItemKind.Declaration, Keepers),
            Flow.Identity => new(WorkItemKind.Identity, [.. Leaders, Role.Finance]) { IfNobody = Recourse.Operator },
            Flow.VirtualJoin => new(Line: null, [Role.Secretary, Role.GroupLeader]) { IfNobody = Recourse.Appoint },
            Flow.Proposal => new(WorkItemKind.Proposal, Rights.ModeratorRoles),
            Flow.Question => new(Line: null, Rights.ModeratorRoles),
            Flow.MessageAppeal => new(WorkItemKind.Flags, Rights.ModeratorRoles),
            Flow.OpinionDispute => new(WorkItemKind.Opinion, Rights.ModeratorRoles),
            Flow.Voiding => Above(line: null, Keepers),
            Flow.Consultation => new(WorkItemKind.Consultation, Rights.DeskRoles) { IfNobody = Recourse.Hotline },
            Flow.Suggestion or Flow.Mediation => new(WorkItemKind.Case, Rights.DeskRoles)
            {
                IfNobody = Recourse.Hotline,
            },
            Flow.Appeal => Above(WorkItemKind.Case, Rights.DeskRoles) with { IfNobody = Recourse.Hotline },
            Flow.Lesson => Above(WorkItemKind.Lesson, Publishers),
            Flow.Article => new(WorkItemKind.Study, Publishers),
            Flow.DuesRequest => new(WorkItemKind.Dues, Leaders),
            Flow.FundEntry => new(WorkItemKind.Funds, [.. Leaders, Role.Finance]),
            Flow.Stint => new(WorkItemKind.Stint, Organisers),
            Flow.Venue => new(WorkItemKind.Venue, Organisers),
            Flow.Task => new(WorkItemKind.Task, Keepers),
            Flow.Result => new(WorkItemKind.Result, Leaders),
            Flow.Goal or Flow.FileObjection => Above(WorkItemKind.SecretaryFile, Keepers),
            Flow.Contract => Above(WorkItemKind.Contract, Keepers),
            Flow.Candidates => Above(WorkItemKind.Candidates, Keepers),
            Flow.Elected => Above(WorkItemKind.Elected, Keepers),
            Flow.Grade => new(WorkItemKind.Evaluation, Rights.CommitteeRoles),
            Flow.Activity => new(WorkItemKind.Activity, Organisers) { IfNobody = Recourse.Appoint },
            Flow.Finding => Above(WorkItemKind.Finding, Keepers),
            Flow.Claim => new(WorkItemKind.Claim, Keepers),
            Flow.ChatAppeal => Above(WorkItemKind.Chat, Rights.ModeratorRoles),
            Flow.Attestation => new(WorkItemKind.Attestation, Leaders),
            Flow.Selection => Above(WorkItemKind.Selection, Keepers),
            Flow.ScoreDispute => Above(WorkItemKind.ScoreDispute, Keepers),
            _ => throw new ArgumentOutOfRangeException(nameof(flow)),
        };

    /// <summary>
    /// Applies a feature's rule for who may decide. If it refuses an officer of the root only for being the author or the
    /// person concerned, and refuses all their colleagues too, the level above has to decide. The officer then gets through
    /// with its <see cref="OutsideDecision"/>.
    /// </summary>
    public static Refusal? Check(this Flow flow, Actor actor, Func<Actor, Refusal?> rule)
    {
        if (rule(actor) is not { } refusal)
        {
            return null;
        }

        if (
            actor.Colleagues is not { } colleagues
            || rule(actor with { Member = OutsideDecision.Decider }) is not null
            || colleagues.Any(it => rule(it) is null)
        )
        {
            return refusal;
        }

        return OutsideDecision.TryUse(flow) ? null : refusal with { GoesOutside = true };
    }

    /// <summary>Whether an officer with this answer from <see cref="Check"/> gets the line in 待办 and the buttons.</summary>
    public static bool LeavesOpen(this Refusal? refusal) => refusal is null or { GoesOutside: true };

    /// <summary>Whether the officer keeps the root's files, and nobody near them holds a post that decides this flow.</summary>
    /// <param name="besides">Somebody who does not count, because the request is theirs.</param>
    public static bool IsAlone(this Flow flow, Actor officer, string? besides = null) =>
        flow.OtherDeciders(officer)?.All(it => it == besides) == true;

    /// <summary>
    /// Whether an appeal is the officer's to review, as SQL. Whoever is appealed against does so only if nobody but the appellant could.
    /// </summary>
    public static Sql Reviews(this Flow flow, Actor officer, Sql appellant, Sql decider) =>
        $"""
            ({flow.Barred(officer)} not in ({appellant}, {decider})
                or {appellant} = {(flow.OtherDeciders(officer) is [var only] ? only : "")})
            """;

    /// <summary>Whose requests a list of the officer's leaves out: their own, unless nobody else could take them.</summary>
    public static string Barred(this Flow flow, Actor officer) => flow.IsAlone(officer) ? "" : officer.Member;

    /// <summary>Null for anybody who does not keep the root's files.</summary>
    private static string[]? OtherDeciders(this Flow flow, Actor officer) =>
        officer
            .Colleagues?.Where(it => it.Offices.Any(post => flow.Rule().Posts.Contains(post.Role)))
            .Select(static it => it.Member)
            .ToArray();

    private static FlowRule Above(WorkItemKind? line, Role[] posts) => new(line, posts) { IsForLevelAbove = true };
}

namespace Platform.Organisation;

/// <summary>Whom a valid slip invites.</summary>
public sealed record SlipHolder(string Slip, Actor Member, string Branch, string Issuer);

/// <summary>
/// Personal slips: a code on paper with which somebody who has never signed in chooses a first password. Whoever may give a
/// sign-in code may give a slip, and that is asked again when it is used. A new slip replaces the old one, and nothing else.
/// </summary>
public sealed class Slips(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    InvitationNews news,
    TimeProvider clock
) : IFeature
{
    public const int AtOnce = 500;

    /// <summary>Gives all of the slips or none. Answers until when they are valid.</summary>
    /// <param name="codes">The code for each member; only its hash is kept.</param>
    public async Task<(Refusal? Refusal, DateTimeOffset Until)> Issue(
        Actor actor,
        NodeRow node,
        IReadOnlyDictionary<string, string> codes
    )
    {
        string[] ids = [.. codes.Keys];
        var (members, until) = (await organisation.Actors(ids, default), clock.Now() + AccountLimits.CodeLife);
        var refusal = ids.Select(id =>
                members.TryGetValue(id, out var it) && it.Path.StartsWith(node.Path, StringComparison.Ordinal)
                    ? AccountRules.AuthorizeCode(actor, it)
                    : CommonRefusals.NotFound
            )
            .FirstOrDefault(static it => it is not null);
        if ((refusal ?? (await AnyJoined(ids) ? InvitationRefusals.Joined : null)) is { } refused)
        {
            return (refused, until);
        }

        var changes = ids.Aggregate(new Changes(), static (all, id) => all.Audit(InvitationActions.Slip, id))
            .Insert(
                $"slip (member, id, issued_by, until)",
                codes,
                it => $"{it.Key}, {IdOf(it.Value)}, {actor.Member}, {until}",
                $"on conflict (member) do update set id = excluded.id, issued_by = excluded.issued_by, until = excluded.until"
            );
        return (await commands.Run(changes, actor.Member), until);
    }

    /// <summary>Null where the code is unknown, used or expired, or its issuer could no longer give it.</summary>
    public async Task<SlipHolder?> Find(string code)
    {
        var slip = await database.First<SlipRow>(
            $"""
            select s.id, s.member, s.issued_by,
                {BranchOfGroup.PlaceName($"n")} as branch from slip s join member m on m.id = s.member
                join node n on n.id = m.node
            where s.id = {IdOf(code)} and s.until > {clock.Now()} and not {SignedIn.Ever($"s.member")}
                and not exists (select 1 from credential c where c.member = s.member and c.locked_at is not null)
            """
        );
        return
            slip is not null
            && await organisation.Actor(slip.Member, default) is { } member
            && await organisation.Actor(slip.IssuedBy, default) is { } issuer
            && AccountRules.AuthorizeCode(issuer, member) is null
            ? new SlipHolder(slip.Id, member, slip.Branch, issuer.Member)
            : null;
    }

    /// <summary>Uses the slip up and sets the password, which is hashed already.</summary>
    public async Task<Refusal?> Accept(SlipHolder holder, string hash)
    {
        var member = holder.Member.Member;
        var changes = new Changes()
            .Must($"delete from slip where id = {holder.Slip}")
            .Then(Joining.Open(member, hash, holder.Issuer, clock.Now()))
            .Then(await news.Around(holder.Member.Path))
            .Audit(InvitationActions.Join, member);
        var refusal = await commands.Run(changes, member);
        return refusal == CommonRefusals.Overtaken ? InvitationRefusals.Slip : refusal;
    }

    // Case, spaces and dashes do not matter, as in a sign-in code.
    private static string IdOf(string code) =>
        SessionToken.IdOf(string.Concat(code.Where(char.IsAsciiLetterOrDigit)).ToUpperInvariant());

    private async Task<bool> AnyJoined(string[] members) =>
        await database.First<long>(
            $"select count(*) from member m where m.id in {members} and {SignedIn.Ever($"m.id")}"
        ) > 0;

    [method: ExplicitConstructor]
    private sealed record SlipRow(string Id, string Member, string IssuedBy, string Branch);
}

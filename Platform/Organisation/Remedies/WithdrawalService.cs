namespace Platform.Organisation;

/// <param name="Key">As the list of the member's decisions gives it.</param>
public sealed record WithdrawDecision(string? RequestId, string? Key, [Text(200)] string? Reason);

/// <summary>A decision about a member that the reader may withdraw.</summary>
/// <param name="What">A name, or a word of the feature such as a post or a step.</param>
public sealed record WithdrawableDecision(string Key, RemedyKind Kind, DateTimeOffset At, string What);

/// <summary>Officers withdraw what was decided about a member. Nobody withdraws a decision about themselves.</summary>
public sealed class WithdrawalService(
    CommandRunner commands,
    IOrganisationStore organisation,
    NameRule names,
    IEnumerable<IWithdrawable> features
) : IFeature
{
    /// <summary>The newest first. Null for somebody who neither keeps the member's file nor may withdraw anything.</summary>
    public async Task<WithdrawableDecision[]?> List(Actor actor, string member) =>
        (await Find(actor, member))
            ?.OrderByDescending(static it => it.At)
            .Select(static it => new WithdrawableDecision(it.Key, it.Kind, it.At, it.What))
            .ToArray();

    public Task<Refusal?> Withdraw(Actor actor, string member, WithdrawDecision request) =>
        commands.Run(actor.Member, request.RequestId, $"withdraw {member} {request.Key}", async now =>
        {
            if (await Find(actor, member) is not { } all)
            {
                return CommonRefusals.NotFound;
            }

            if (Texts.Required(() => request.Reason) is not { } reason)
            {
                return RemedyRefusals.Reason;
            }

            return all.Find(it => it.Key == request.Key) is not { } chosen
                ? RemedyRefusals.Gone
                : new DecisionRecord(chosen.Kind, chosen.Id) { Word = chosen.Was, Members = [member] }
                    .Store(actor, reason, now)
                    .Audit(RemedyActions.Withdraw, member, $"{chosen.Kind}")
                    .Then(await chosen.Undo(now));
        });

    private async Task<List<Withdrawal>?> Find(Actor actor, string id)
    {
        if (actor.Offices.Length == 0 || await organisation.Actor(id, default) is not { } member)
        {
            return null;
        }

        var found = new List<Withdrawal>();
        foreach (var feature in features.Where(_ => actor.Member != id))
        {
            found.AddRange(await feature.Withdrawals(actor, member));
        }

        var isShown = await names.Shows(actor, id);
        found.RemoveAll(it => !isShown && it.MadeBy != actor.Member);
        return found.Count > 0 || (isShown && Rights.AuthorizePersonnel(actor, member.Path) is null) ? found : null;
    }
}

/// <summary>Names in the audit. They are stored; never rename one.</summary>
public static class RemedyActions
{
    public const string Look = "decision.look";
    public const string Withdraw = "decision.withdraw";
}

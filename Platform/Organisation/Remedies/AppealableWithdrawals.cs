namespace Platform.Organisation;

/// <summary>An officer may do for their own side what an appeal would do, where the feature allows it.</summary>
public sealed class AppealableWithdrawals(IEnumerable<IAppealable> features, IOrganisationStore organisation)
    : IFeature,
        IWithdrawable
{
    public async Task<IEnumerable<Withdrawal>> Withdrawals(Actor officer, Actor member)
    {
        var found = new List<Withdrawal>();
        foreach (var feature in features)
        {
            if (!Enum.TryParse<RemedyKind>($"{feature.Kind}", out var kind))
            {
                continue;
            }

            foreach (var decision in await feature.Against(member.Member))
            {
                if (
                    await organisation.Node(decision.Node, default) is { } node
                    && await feature.MayWithdraw(officer, decision, node.Kind, node.Path)
                )
                {
                    found.Add(
                        new Withdrawal(kind, decision.Id, decision.At, decision.What, now =>
                            Undo(feature, decision, member, officer, now)
                        )
                        {
                            MadeBy = decision.Decider,
                        }
                    );
                }
            }
        }

        return found;
    }

    // Unlike after an appeal, whoever decided may decide again.
    private static async Task<Changes> Undo(
        IAppealable feature,
        Decision decision,
        Actor member,
        Actor officer,
        DateTimeOffset now
    )
    {
        var undone = await feature.Undo(decision with { Decider = null }, member, officer, now);
        return undone.Refusal == CommonRefusals.AppealUndo ? RemedyRefusals.Replaced
            : undone.Refusal is null && undone.Writes.Count == 0 ? RemedyRefusals.Lapsed
            : undone;
    }
}

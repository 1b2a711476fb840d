namespace Platform.Core;

/// <summary>Sensitive things that the hub may hold about a member.</summary>
public enum Sensitive
{
    Absence,
    Health,
    Hardship,
    Income,
    Documents,
}

/// <summary>How much the hub holds of one sensitive kind.</summary>
/// <param name="KeptYears">Present if a rule requires it: then it cannot be withdrawn, and goes this many years after its last use.</param>
public sealed record ConsentLine(Sensitive Field, long Count, int? KeptYears);

public sealed record WithdrawConsent(string? RequestId, Sensitive? Field);

/// <summary>
/// A member takes back what they told the organisation. What was decided with it stands: an absence stays excused.
/// </summary>
public sealed class Consents(HubDatabase database, CommandRunner commands, IEnumerable<ISensitiveData> holders)
    : IFeature
{
    public async Task<ConsentLine[]> GetAll(string member)
    {
        var lines = Array.ConvertAll(Enum.GetValues<Sensitive>(), static field => new ConsentLine(field, 0, null));
        foreach (var holder in holders)
        {
            var line = lines[(int)holder.Field];
            lines[(int)holder.Field] = line with
            {
                Count = line.Count + await database.First<long>(holder.Count(member)),
                KeptYears = line.KeptYears ?? await holder.KeptYears(),
            };
        }

        return lines;
    }

    // The audit does not say which kind it was: that somebody had health data is health data.
    public Task<Refusal?> Withdraw(Actor actor, WithdrawConsent request) =>
        commands.Run(actor.Member, request.RequestId, "consent", async _ =>
        {
            if (request.Field is not { } field || !Enum.IsDefined(field))
            {
                return CommonRefusals.Invalid;
            }

            var changes = new Changes().Audit(RetentionActions.Withdraw, actor.Member);
            foreach (var holder in holders.Where(holder => holder.Field == field))
            {
                changes = changes.Then(await holder.Forget(actor));
            }

            return changes;
        });
}

using Grains.Dues;
using Grains.Gatherings;
using Grains.Study;
using Storage;

namespace Grains.Core;

/// <summary>Sensitive things that the hub may hold about a member.</summary>
public enum Sensitive { Absence, Health, Hardship, Income, Documents }

/// <summary>How much the hub holds of one sensitive kind.</summary>
/// <param name="KeptYears">Present if a rule requires it: then it cannot be withdrawn, and goes this many years after its last use.</param>
public sealed record ConsentLine(Sensitive Field, long Count, int? KeptYears);

public sealed record WithdrawConsent(string? RequestId, Sensitive? Field);

/// <summary>A member takes back what they told the organisation. What was decided with it stands: an absence stays excused.</summary>
public sealed class Consents(HubDatabase database, CommandRunner commands, IGrainFactory grains, BooksDirectory books, HubCalendar calendar, TimeProvider clock) : IFeature
{
    public async Task<ConsentLine[]> Of(string member)
    {
        var years = (await books.Map()).PolicyOf(calendar.DateOf(clock.GetUtcNow())).BaseYears;
        var held = await database.First<(long Absence, long Health, long Hardship, long Income, long Documents)>($"""
            select (select count(*) from excuse where {Reasons(member)}),
                (select count(*) from training_exemption where {Exemptions(member)}) + (select count(*) from exclusion where {Exclusions(member)}),
                (select count(*) from dues_request where {Reliefs(member)}),
                (select count(*) from dues_base where member = {member}) + (select count(*) from dues_request where member = {member} and state = 'Pending' and fen is not null),
                (select count(*) from transfer_paper where {Dossiers(member)})
            """);
        return
        [
            new(Sensitive.Absence, held.Absence, null), new(Sensitive.Health, held.Health, null), new(Sensitive.Hardship, held.Hardship, null),
            new(Sensitive.Income, held.Income, years), new(Sensitive.Documents, held.Documents, null),
        ];
    }

    // The audit does not say which kind it was: that somebody had health data is health data.
    public Task<Refusal?> Withdraw(Actor by, WithdrawConsent asked) => commands.Run(by.Member, asked.RequestId, "consent", async _ =>
    {
        var changes = new Changes().Audit(RetentionActions.Withdraw, by.Member);
        return asked.Field switch
        {
            Sensitive.Absence => await ForgetInRooms(by) is { } refusal ? refusal : changes.May($"update excuse set reason = {Excuse.NoReason} where {Reasons(by.Member)}"),
            Sensitive.Health => changes.May($"update training_exemption set ground = null where {Exemptions(by.Member)}").May($"delete from exclusion where {Exclusions(by.Member)}"),
            Sensitive.Hardship => changes.May($"update dues_request set note = '' where {Reliefs(by.Member)}"),
            Sensitive.Documents => changes.May($"delete from media where {Dossiers(by.Member)}").May($"delete from transfer_paper where {Dossiers(by.Member)}"),
            Sensitive.Income => Rulebook.ConsentRequired,
            _ => Rulebook.Invalid,
        };
    });

    /// <summary>An open room has the reason in its memory, too.</summary>
    private async Task<Refusal?> ForgetInRooms(Actor by)
    {
        foreach (var open in await database.Query<string>($"select gathering from excuse join gathering g on g.id = gathering where {Reasons(by.Member)} and g.state = 'Open'"))
        {
            if ((await grains.GetGrain<IGatheringGrain>(open).Submit("", [new ExcuseMember(by, by.Member, Excuse.NoReason)]))[0].Refusal is { Status: >= 500 } refusal)
            {
                return refusal;
            }
        }

        return null;
    }

    private static Sql Reasons(string member) => $"member = {member} and reason <> {Excuse.NoReason}";

    private static Sql Exemptions(string member) => $"member = {member} and ground = {ExemptionGround.Illness}";

    private static Sql Exclusions(string member) => $"member = {member} and ground in ({ExclusionGround.Incapacitated}, {ExclusionGround.Bedridden})";

    private static Sql Reliefs(string member) => $"member = {member} and kind = 'Relief' and note <> ''";

    private static Sql Dossiers(string member) => $"transfer in (select id from transfer where member = {member})";
}

using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Why a member asked for leave.</summary>
internal sealed class AbsenceReasons(HubDatabase database, IGrainFactory grains) : IFeature, ISensitiveData
{
    public Sensitive Field => Sensitive.Absence;

    public Sql Count(string member) => $"select count(*) from excuse where {Reasons(member)}";

    public async Task<Changes> Forget(Actor actor) =>
        await ForgetInRooms(actor)
        ?? new Changes().May($"update excuse set reason = {Excuse.NoReason} where {Reasons(actor.Member)}");

    /// <summary>An open room has the reason in its memory, too.</summary>
    private async Task<Refusal?> ForgetInRooms(Actor actor)
    {
        foreach (
            var open in await database.Query<string>(
                $"select gathering from excuse join gathering g on g.id = gathering where {Reasons(actor.Member)} and g.state = 'Open'"
            )
        )
        {
            if (
                (
                    await grains
                        .GetGrain<IGatheringGrain>(open)
                        .Submit("", [new ExcuseMember(actor, actor.Member, Excuse.NoReason)])
                )[0].Refusal is
                { Status: >= 500 } refusal
            )
            {
                return refusal;
            }
        }

        return null;
    }

    private static Sql Reasons(string member) => $"member = {member} and reason <> {Excuse.NoReason}";
}

using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Exclusions from a vote's base for reasons of health.</summary>
internal sealed class HealthExclusions : IFeature, ISensitiveData
{
    public Sensitive Field => Sensitive.Health;

    public Sql Count(string member) => $"select count(*) from exclusion where {Exclusions(member)}";

    public Task<Changes> Forget(Actor actor) =>
        Task.FromResult(new Changes().May($"delete from exclusion where {Exclusions(actor.Member)}"));

    private static Sql Exclusions(string member) =>
        $"member = {member} and ground in ({ExclusionGround.Incapacitated}, {ExclusionGround.Bedridden})";
}

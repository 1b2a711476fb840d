namespace Modules.Study;

/// <summary>Exemptions from training hours because of illness.</summary>
internal sealed class HealthExemptions : IFeature, ISensitiveData
{
    public Sensitive Field => Sensitive.Health;

    public Sql Count(string member) => $"select count(*) from training_exemption where {Exemptions(member)}";

    public Task<Changes> Forget(Actor actor) =>
        Task.FromResult(
            new Changes().May($"update training_exemption set ground = null where {Exemptions(actor.Member)}")
        );

    private static Sql Exemptions(string member) => $"member = {member} and ground = {ExemptionGround.Illness}";
}

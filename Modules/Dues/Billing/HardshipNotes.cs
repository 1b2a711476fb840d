namespace Modules.Dues;

/// <summary>What a member wrote when asking for relief.</summary>
internal sealed class HardshipNotes : IFeature, ISensitiveData
{
    public Sensitive Field => Sensitive.Hardship;

    public Sql Count(string member) => $"select count(*) from dues_request where {Reliefs(member)}";

    public Task<Changes> Forget(Actor actor) =>
        Task.FromResult(new Changes().May($"update dues_request set note = '' where {Reliefs(actor.Member)}"));

    private static Sql Reliefs(string member) => $"member = {member} and kind = 'Relief' and note <> ''";
}

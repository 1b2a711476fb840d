namespace Modules.Registry;

/// <summary>The papers of a member's transfers.</summary>
internal sealed class TransferDossiers : IFeature, ISensitiveData
{
    public Sensitive Field => Sensitive.Documents;

    public Sql Count(string member) => $"select count(*) from transfer_paper where {Dossiers(member)}";

    public Task<Changes> Forget(Actor actor) =>
        Task.FromResult(
            new Changes()
                .May(MediaStore.Remove(Dossiers(actor.Member)))
                .May($"delete from transfer_paper where {Dossiers(actor.Member)}")
        );

    private static Sql Dossiers(string member) => $"transfer in (select id from transfer where member = {member})";
}

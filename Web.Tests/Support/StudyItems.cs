using Microsoft.Extensions.DependencyInjection;
using Modules.Study;

namespace Web.Tests.Support;

public static class StudyItems
{
    /// <summary>Publishes an article of the branch; answers its id.</summary>
    public static async Task<string> PublishItemAsync(this HubServer hub)
    {
        var (study, id) = (hub.Services.GetRequiredService<StudyService>(), Virtuals.NewId("s-"));
        var (writer, editor) = (await hub.ActorAsync(Tenant.Officer), await hub.ActorAsync(Tenant.OfficerAbove));
        var text = new SaveItem(
            0,
            Tenant.Branch,
            StudyColumn.Basics,
            "预备期",
            "从支部大会通过之日算起。",
            null,
            null,
            null,
            false,
            false,
            null,
            null,
            null,
            null
        );
        Assert.Null((await study.Save(writer, id, text)).Refusal);
        Assert.Null(await study.Submit(writer, id, new StepItem($"{id}-1", 1)));
        Assert.Null(await study.Release(editor, id, new StepItem($"{id}-2", 1)));
        return id;
    }
}

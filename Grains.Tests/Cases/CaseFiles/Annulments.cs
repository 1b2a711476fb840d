using Grains.Tests.Study;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Cases;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Cases;

/// <summary>For the suites of features whose decisions can be appealed against.</summary>
internal static class Annulments
{
    /// <summary>
    /// The member appeals against every decision that stands, and a reviewer annuls each. Answers their kinds.
    /// </summary>
    public static async Task<DecisionKind[]> AnnulAllAsync(this GrainsOverStorage hub, Actor member)
    {
        var (appeals, cases) = (
            hub.Services.GetRequiredService<AppealService>(),
            hub.Services.GetRequiredService<CaseService>()
        );
        var decisions = (await appeals.Choices(member)).Decisions;
        foreach (var it in decisions)
        {
            var (refusal, id) = await appeals.File(
                member,
                new FileAppeal(StudyFixture.Request(), it.Decision.Key, null, null, null)
            );
            Assert.Null(refusal);
            var file = (await cases.Open(CaseCaller.Hub, id))!;
            var reviewer = CaseCaller.From(
                (
                    await hub
                        .Services.GetRequiredService<IOrganisationStore>()
                        .Actor((file.Handler ?? file.Officers[0]).Member, default)
                )!
            );
            foreach (var step in new[] { CaseStep.Accept, CaseStep.Answer })
            {
                Assert.Null(
                    await cases.Take(
                        reviewer,
                        id,
                        new TakeCaseStep(
                            StudyFixture.Request(),
                            step,
                            null,
                            null,
                            null,
                            new(AppealKind.Annulled, "理由不成立", "撤销", "条例", "无")
                        )
                    )
                );
            }
        }

        Assert.Empty((await appeals.Choices(member)).Decisions);
        return [.. decisions.Select(static it => it.Decision.Kind).Order()];
    }
}

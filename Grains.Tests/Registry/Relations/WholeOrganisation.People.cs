using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Registry;

/// <summary>
/// Development from applicant to full member, a census over it all, and people who come with an import.
/// </summary>
internal sealed partial class WholeOrganisation
{
    private const int MaxImports = 40;

    /// <summary>
    /// The next step of somebody who is on the way, or the first of somebody new; refused while its time has not come.
    /// </summary>
    private async Task<string> DevelopAsync()
    {
        var member = Member();
        var today = new HubCalendar().DateOf(_hub.Clock.GetUtcNow());
        var category = (await _tree.Store.Standing(member, default))!.Category;
        var development = _hub.Services.GetRequiredService<DevelopmentService>();
        var dated = (await development.File(member, category)).Since is not null;
        var step = category switch
        {
            Category.Applicant => DevelopmentStep.Activist,
            Category.Activist when dated => _random.Next(6) == 0
                ? DevelopmentStep.SteppedBack
                : DevelopmentStep.Candidate,
            Category.Candidate => DevelopmentStep.Admitted,
            Category.Probationary when dated => _random.Next(6) == 0
                ? DevelopmentStep.Extended
                : DevelopmentStep.Converted,
            Category.Guest => DevelopmentStep.Applied,
            _ => DevelopmentStep.Recorded,
        };
        var take = new TakeStep(
            _town.Request(),
            step,
            today,
            "支部大会决议",
            "会议决定",
            6,
            new PaperHistory(new(9, 9, 9), new(5, 5, 5), today)
        );
        await DoAsync("developed", () => development.Take(_tree.Officer, member, take));
        return $"develop {category} {step}";
    }

    /// <summary>
    /// One census at a time: opened somewhere, answered by many, closed, its answers written into the register.
    /// </summary>
    private async Task<string> CensusAsync()
    {
        var now = _hub.Clock.GetUtcNow();
        var censuses = _hub.Services.GetRequiredService<CensusService>();
        if (_census is not { } id || await censuses.Find(id) is not { } census)
        {
            // Mostly over everything, now and then over a part that moves while it runs.
            var node = (
                await _hub
                    .Services.GetRequiredService<IOrganisationStore>()
                    .Node(_random.Next(3) == 0 ? Node() : _tree.Root.Id, default)
            )!;
            _census = Town.NewId("c-");
            Censuses.Add(_census);
            var open = new OpenCensus(_census, node.Id, "摸排", now.AddDays(80).ToUnixTimeMilliseconds());
            await DoAsync("census opened", () => censuses.Open(_tree.Officer, node, open));
            return "census open";
        }

        if (census.ClosedAt is not null)
        {
            var apply = new ApplyCensus(_town.Request(), [Member(), Member(), Member()]);
            await DoAsync("census applied", async () => (await censuses.Apply(_tree.Officer, id, apply)).Refusal);
            _census = _random.Next(3) == 0 ? null : _census;
            return "census apply";
        }

        if (!census.Takes(now) || _random.Next(12) == 0)
        {
            await DoAsync("census closed", () => censuses.Close(_tree.Officer, id));
            return "census close";
        }

        for (var turn = 0; turn < 3; turn++)
        {
            var member = Member();
            var (actor, answer) = (await _town.ActorAsync(member), new AnswerCensus((Relation)_random.Next(5)));
            await DoAsync("census answered", () => censuses.Answer(actor, id, member, answer));
        }

        return "census answer";
    }

    /// <summary>A roster is imported beside the journal, as the import does; readers count anew.</summary>
    private async Task<string> ImportAsync()
    {
        if (Imported >= MaxImports)
        {
            return "nothing to import";
        }

        var node = Node();
        RosterMember[] people = [Scene.Person(node, "赵新", Category.Applicant), Scene.Person(node, "钱新")];
        await _tree.Scene.WriteAsync(RosterPlan.Empty with { Members = people });
        _members.AddRange(people.Select(static person => person.Id));
        Imported += people.Length;
        Count("imported");
        return "import";
    }
}

using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Platform.Core;
using Platform.Http;

namespace Web.Tests.Core;

/// <summary>Two changes at the same moment are the hub's affair, not that of the person who pressed second.</summary>
[Trait("Database", "Both")]
public sealed class CollisionTests
{
    private int _tries;

    [Fact]
    public async Task A_command_that_another_change_overtook_is_decided_again()
    {
        var answer = await DecideAsync(() =>
            _tries < 4 ? Answers.Refused(CommonRefusals.Overtaken) : Results.NoContent()
        );
        Assert.IsType<NoContent>(answer);
        Assert.Equal(4, _tries);
    }

    [Fact]
    public async Task Any_other_refusal_is_told_at_once_and_one_that_never_ends_is_told_too()
    {
        await DecideAsync(static () => Answers.Refused(CommonRefusals.Busy));
        Assert.Equal(1, _tries);
        await DecideAsync(static () => Answers.Refused(CommonRefusals.Overtaken));
        Assert.InRange(_tries, 3, 20);
    }

    private ValueTask<object?> DecideAsync(Func<IResult> decide) =>
        Answers.UntilDecided(EndpointFilterInvocationContext.Create(new DefaultHttpContext()), _ =>
        {
            _tries++;
            return ValueTask.FromResult<object?>(decide());
        });
}

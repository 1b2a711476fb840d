namespace Platform.Http;

/// <summary>The switches of the optional parts.</summary>
[Tags("Parts")]
[OpenToUnconfirmed]
public sealed class PartRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/parts", Read);
        api.MapLazyPost("/parts", async (SwitchPart request, Acting acting, PartSwitches parts) =>
            Answers.Done(await parts.Switch(acting, request))
        );
    }

    private static async Task<Answer<PartsView>> Read(Acting acting, PartSwitches parts, CancellationToken cancellation)
    {
        var states = await parts.Read(cancellation);
        return new PartsView(
            [.. Enum.GetValues<OptionalPart>().Select(it => new PartView(it, states.IsOn(it), PartStates.BaseOf(it)))],
            Rights.AuthorizePolicy(acting) is null
        );
    }
}

/// <summary>Every optional part, and whether the caller may switch them.</summary>
public sealed record PartsView(PartView[] Parts, bool MaySwitch);

/// <param name="Needs">The part that has to be on for this one to run.</param>
public sealed record PartView(OptionalPart Part, bool On, OptionalPart? Needs);

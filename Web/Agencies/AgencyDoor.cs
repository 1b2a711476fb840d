using Grains.Agencies;
using Grains.Rules;
using Microsoft.AspNetCore.Http;
using Web.Api;
using Web.Declarations;
using Web.Security;

namespace Web.Agencies;

/// <summary>Lets an agency's contact in by a personal link. Its code travels in the body, and tries count with those of other codes.</summary>
public sealed class AgencyDoor(AgencyLinks links, DeclarationThrottle throttle) : IFeature
{
    public async Task<Answer<T>> Read<T>(HttpContext context, string? typed, Func<LinkedContact, Task<T?>> read)
        where T : class => Wait(context) is { } refused ? refused : await Find(context, typed) is { } contact ? Answers.Found(await read(contact)) : Rulebook.NotFound;

    public async Task<Answer> Act(HttpContext context, string? typed, Func<LinkedContact, Task<Refusal?>> act) =>
        Wait(context) is { } refused ? refused : Answers.Done(await Find(context, typed) is { } contact ? await act(contact) : Rulebook.NotFound);

    private Refused? Wait(HttpContext context) => throttle.Count(Throttle.AddressOf(context)) is { } wait ? Answers.Refused(Rulebook.TooMany, wait) : null;

    private async Task<LinkedContact?> Find(HttpContext context, string? typed) =>
        Receipt.TryRead(typed, out var code) ? await links.Find(code, context.RequestAborted) : null;
}

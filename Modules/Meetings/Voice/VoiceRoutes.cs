using Grains.Gatherings;

namespace Modules.Meetings;

internal sealed record VoiceRequest(VoiceMode? Mode);

/// <summary>The chair settles who can be heard.</summary>
[Tags("Gatherings")]
[OpenToUnconfirmed]
internal sealed class VoiceRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost("/gatherings/{id}/voice", SetMode);
        api.MapLazyPost("/gatherings/{id}/lecturer", NameLecturer);
    }

    private static Task<Answer> SetMode(VoiceRequest request, Entrance? entrance, ILiveRooms rooms) =>
        entrance.RunAsOfficer(async officer =>
            request.Mode is { } mode && Enum.IsDefined(mode)
                ? (await rooms.Submit(officer.Id, new SetVoice(officer.Actor, mode))).Refusal
                : CommonRefusals.Invalid
        );

    private static Task<Answer> NameLecturer(
        PersonRequest request,
        Entrance? entrance,
        ProceedingsChecks checks,
        ILiveRooms rooms
    ) =>
        entrance.RunAsOfficer(async officer =>
        {
            var invited = await checks.Invited(officer.Gathering.Info, request.Member);
            var naming = new NameLecturer(officer.Actor, request.Member, invited?.Name);
            return (await rooms.Submit(officer.Id, naming)).Refusal;
        });
}

using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Modules.Services;
using Platform.Core;
using Platform.Http;
using Web.Tests.Support;

namespace Web.Tests.Services;

/// <summary>
/// A venue of the branch that "member" has asked for, and an agency of the committee on duty, with an appointment that
/// "member" has missed. All share one id.
/// </summary>
public sealed record BookingFixture(string Id = "vn-none")
{
    private static readonly string[] Nouns = ["/api/venue", "/api/duty-days", "/api/appointments"];
    private static readonly string[] Others =
    [
        "/api/agency-duty",
        "/api/circle-policy",
        "/api/nodes/{id}/rota",
        "/api/nodes/{id}/registered-place",
    ];
    private static readonly Coordinates Position = new(CoordinateSystem.Wgs84, 39.98, 116.3);
    private static readonly VenuePlan Plan = new(
        VenueKind.Station,
        "活动室",
        "三号楼",
        "",
        20,
        0,
        24 * 60,
        true,
        true,
        Position
    );

    public static async Task<BookingFixture> SetAsync(HubServer hub, Func<string, bool> speaks)
    {
        if (!Nouns.Any(speaks))
        {
            return new BookingFixture();
        }

        var (id, now, member) = (Moves.NewId("vn-"), hub.Clock.Now(), Tenant.Member.Id);
        Assert.Null(
            await hub
                .Services.GetRequiredService<CommandRunner>()
                .Run(
                    VenueService
                        .Insert(id, Tenant.Branch, Plan)
                        .Then(
                            VenueBookings.Insert(
                                id,
                                id,
                                Tenant.Branch,
                                member,
                                "党课",
                                [new(now.AddDays(3), now.AddDays(3).AddHours(1))],
                                now.AddDays(2),
                                now
                            )
                        )
                        .Must(
                            $"insert into agency (id, node, kind, name, position, created_at) values ({id}, {Tenant.Root}, 'Desk', '就业', 99, {now})"
                        )
                        .Then(DutyDays.Insert(id, id, now, new DutyHours(0, 24 * 60, 60, "会客厅"), byRota: false))
                        .Then(AppointmentService.Insert(id, id, id, member, null, new(now, now.AddHours(1)), now))
                        .Must($"update appointment set state = 'NoShow' where id = {id}")
                )
        );
        return new BookingFixture(id);
    }

    /// <summary>Null for a path that is about something else.</summary>
    public string? Target(string path) =>
        Nouns.Any(noun => path.StartsWith(noun, StringComparison.Ordinal))
            ? path.Replace("{id}", Id, StringComparison.Ordinal)
            : null;

    /// <inheritdoc cref="Target" />
    public string? Body(string row)
    {
        var (request, path) = (Moves.Request(), row.Split(' ')[1]);
        return !Nouns.Concat(Others).Any(noun => path.StartsWith(noun, StringComparison.Ordinal))
            ? null
            : JsonSerializer.Serialize<object>(
                path["/api".Length..] switch
                {
                    "/venues" => new AddVenue(request, Tenant.Branch, Plan),
                    "/venues/{id}" => new ChangeVenue(request, 0, Plan),
                    "/venues/{id}/book" => new BookVenue(request, Tenant.Branch, "党课", 0, 0),
                    "/venue-bookings/{id}/decide" => new DecideBooking(request, true, null),
                    "/nodes/{id}/registered-place" => new SetRegisteredPlace(request, "三号楼", Position),
                    "/duty-days" => new AddDutyDay(request, Id, DateOnly.MinValue, null),
                    "/duty-days/{id}/book" => new BookSlot(request, 0, null),
                    "/duty-days/{id}/wait" => new WaitForSlot(request, true),
                    "/duty-days/{id}/swap" => new SwapDuty(request, Id, true, "王科长"),
                    "/appointments/{id}/no-show" => new EnterNoShow(request, true),
                    _ => new ReasonedRequest(request, "台风"),
                },
                ApiJson.Options
            );
    }
}

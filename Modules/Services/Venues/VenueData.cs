namespace Modules.Services;

internal sealed class VenueData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [VenueBookings];

    private static MyDataPart VenueBookings =>
        MyDataPart.OpenToUnconfirmed(
            "venueBookings",
            "场地预订",
            ["venue_booking"],
            """
            select v.name as venue, n.name as organisation, b.purpose, t.starts_at, t.ends_at, t.holds, b.state,
                b.reason, b.at
            from venue_booking b join venue v on v.id = b.venue join node n on n.id = b.unit
                join venue_time t on t.booking = b.id where b.member = @Member order by t.starts_at
            """
        );
}

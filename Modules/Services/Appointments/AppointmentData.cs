namespace Modules.Services;

internal sealed class AppointmentData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Appointments];

    private static MyDataPart Appointments =>
        new(
            "appointments",
            "办事预约",
            ["appointment", "appointment_wait"],
            """
            select a.name as agency, s.name as service, p.starts_at, p.state, p.ticked, p.at
            from appointment p join agency a on a.id = p.agency left join agency_service s on s.id = p.service
                where p.member = @Member
            union all select a.name, null, d.starts_at, 'Waiting', '', w.at from appointment_wait w
                join duty_day d on d.id = w.duty join agency a on a.id = d.agency where w.member = @Member
            order by 3
            """
        );
}

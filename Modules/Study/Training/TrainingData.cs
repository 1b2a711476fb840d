namespace Modules.Study;

internal sealed class TrainingData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts =>
        [Classes, Exams, ExamKeys, Certificates, HourExemptions, BaseVisits, TrainingNotices];

    private static MyDataPart Classes =>
        MyDataPart.OpenToUnconfirmed(
            "classes",
            "培训报名与签到",
            ["training_enrolment", "training_check_in", "training_code_try"],
            """
            select c.title, e.at, e.placed, h.starts_at, h.ends_at, k.at as checked_in_at, t.tries as codes_entered
            from training_enrolment e join training_class c on c.id = e.class join training_half_day h on h.class = c.id
            left join training_check_in k on k.class = c.id and k.member = e.member and k.nth = h.nth
            left join training_code_try t on t.class = c.id and t.member = e.member and t.nth = h.nth
            where e.member = @Member order by h.starts_at
            """
        );

    private static MyDataPart Exams =>
        MyDataPart.OpenToUnconfirmed(
            "exams",
            "考试与课程测验",
            ["training_attempt"],
            """
            select c.title, a.started_at, a.ends_at, a.answers, a.score from training_attempt a
                join training_class c on c.id = a.class
            where a.member = @Member order by a.started_at
            """
        );

    private static MyDataPart ExamKeys =>
        MyDataPart.OpenToUnconfirmed(
            "examKeys",
            "出题与查看答案",
            ["training_examiner"],
            """
            select c.title from training_examiner e join training_class c on c.id = e.class where e.member = @Member
                order by c.created_at
            """
        );

    private static MyDataPart Certificates =>
        MyDataPart.OpenToUnconfirmed(
            "certificates",
            "培训证书",
            ["training_certificate"],
            """
            select t.id, c.title, t.issued_at, t.expires_at, t.revoked_at, t.revoke_reason from training_certificate t
                join training_class c on c.id = t.class
            where t.member = @Member order by t.issued_at
            """
        );

    private static MyDataPart HourExemptions =>
        MyDataPart.OpenToUnconfirmed(
            "hourExemptions",
            "免学时登记",
            ["training_exemption"],
            "select year, ground, at from training_exemption where member = @Member order by year"
        );

    private static MyDataPart BaseVisits =>
        MyDataPart.OpenToUnconfirmed(
            "baseVisits",
            "基地参观预约",
            ["training_booking"],
            """
            select b.name, v.starts_at, v.cancelled_at, k.people, k.at from training_booking k
                join training_visit v on v.id = k.visit join training_base b on b.id = v.base
            where k.member = @Member order by v.starts_at
            """
        );

    private static MyDataPart TrainingNotices =>
        MyDataPart.OpenToUnconfirmed(
            "trainingNotices",
            "培训通知",
            ["training_notice"],
            """
            select t.kind, coalesce(c.title, b.name) as title, t.at from training_notice t
            left join training_class c on c.id = t.subject left join training_base b on b.id = t.subject
                where t.member = @Member order by t.at
            """
        );
}
